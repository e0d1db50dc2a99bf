// Making and updating elements. Text enters the page here, and never as markup.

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

// Spells out control and direction characters.
/** @param {string} text */
export const printable = (text) => text.replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu,
  (character) => `\\u{${character.codePointAt(0)?.toString(16)}}`);

// Text that a member chose.
/** @param {string} text */
export function foreign(text) {
  const element = el('bdi');
  element.textContent = printable(text);
  return element;
}

/**
 * A template tag for sentences. Strings that are put in count as foreign.
 * @param {TemplateStringsArray} texts @param {(Child | number)[]} values
 */
export function say(texts, ...values) {
  return el('span', {}, texts[0], ...values.flatMap((value, i) =>
    [value instanceof Node ? value : foreign(String(value)), texts[i + 1]]));
}

// Leaves equal content alone: a selection stays.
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

// Makes these the children, and keeps the focus.
/** @param {Element} parent @param {Node[]} nodes */
export function arrange(parent, nodes) {
  const focused = document.activeElement;
  const places = new Map(nodes.filter((node) => node.parentNode).map((node, i) => [node, i]));
  for (const child of [...parent.children]) if (!places.has(child)) child.remove();
  // A child that goes far down is taken out. Else all that it passes would be laid out anew.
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
 * Lets arrows move the focus in a grid that is one stop for Tab.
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
