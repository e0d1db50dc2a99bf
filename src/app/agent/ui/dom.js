// DOM helpers. All text enters the page through them and is never parsed as markup.

/** @typedef {Node | string} Child */

/** @param {string} id */
export const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/**
 * @template {keyof HTMLElementTagNameMap} T
 * @param {T} tag @param {Record<string, string>} attributes @param {Child[]} children
 */
export function el(tag, attributes = {}, ...children) {
  const element = document.createElement(tag);
  for (const name in attributes) element.setAttribute(name, attributes[name]);
  element.append(...children);
  return element;
}

// Escapes control and bidirectional characters.
/** @param {string} text */
export const printable = (text) => text.replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu,
  (character) => `\\u{${character.codePointAt(0)?.toString(16)}}`);

// Wraps untrusted text, such as member names and tags.
/** @param {string} text */
export const untrusted = (text) => el('bdi', {}, printable(text));

/**
 * A template tag for sentences. Interpolated strings are treated as untrusted.
 * @param {TemplateStringsArray} texts @param {(Child | number)[]} values
 */
export function say(texts, ...values) {
  return el('span', {}, texts[0], ...values.flatMap((value, i) =>
    [value instanceof Node ? value : untrusted(String(value)), texts[i + 1]]));
}

// Keeps unchanged nodes, so that a text selection survives.
/** @param {Element} parent @param {Child[]} parts */
export function fill(parent, ...parts) {
  const wanted = [...el('div', {}, ...parts).childNodes];
  const present = parent.childNodes;
  if (wanted.length !== present.length) return parent.replaceChildren(...wanted);
  wanted.forEach((node, i) => node.isEqualNode(present[i]) || present[i].replaceWith(node));
}

/** @param {Element} element @param {string} name @param {string | number | boolean} value */
export function set(element, name, value) {
  if (element.getAttribute(name) !== String(value)) element.setAttribute(name, String(value));
}

// Replaces the children and preserves the focus.
/** @param {Element} parent @param {Node[]} nodes */
export function arrange(parent, nodes) {
  const focused = document.activeElement;
  const places = new Map(nodes.filter((node) => node.parentNode).map((node, i) => [node, i]));
  for (const child of [...parent.children]) if (!places.has(child)) child.remove();
  // Detach a child that moves far down, or every child it passes would be laid out again.
  [...parent.children].forEach((child, i) => (places.get(child) ?? 0) > i + 8 && child.remove());
  let next = parent.firstChild;
  for (const node of nodes) {
    if (node === next) next = next.nextSibling;
    else parent.insertBefore(node, next);
  }
  if (focused instanceof HTMLElement && focused !== document.activeElement) {
    focused.focus({preventScroll: true});
  }
}

/**
 * Lets arrow keys move the focus within a grid that is a single tab stop.
 * @param {HTMLElement} parent @param {string} selector @param {() => number} width
 */
export function moveByArrows(parent, selector, width) {
  parent.addEventListener('keydown', (event) => {
    const step = {ArrowLeft: -1, ArrowRight: 1, ArrowUp: -width(), ArrowDown: width()}[event.key];
    if (!step || event.altKey) return;
    event.preventDefault();
    const cells = [...parent.querySelectorAll(selector)];
    const next = cells[cells.findIndex((cell) => cell === event.target) + step];
    if (!(next instanceof HTMLElement)) return;
    for (const cell of cells) set(cell, 'tabindex', cell === next ? 0 : -1);
    next.focus();
  });
}
