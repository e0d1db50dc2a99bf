// The member table. A long table renders only the visible rows plus a margin.
import {Details} from './details.js';
import {arrange, byId, el, fill, untrusted, printable, set} from './dom.js';
import {STATE_WORDS, bold, count, duration, exactTime, millis, sign} from './format.js';

const ROW_PX = 28;  // as in style.css
const MARGIN_ROWS = 20;
const ALL_ROWS_UP_TO = 250;

class Row {
  /** @type {?Entry} */ #drawn = null;

  /** @param {string} name @param {() => void} toggle */
  constructor(name, toggle) {
    this.button = el('button', {title: printable(name)}, bold(name));
    this.element = el('tr', {class: 'member'}, el('td'), el('th', {scope: 'row'}, this.button),
      ...['wide muted', 'wide muted', 'wide muted', 'number', 'number', '']
        .map((style) => el('td', {class: style})));
    this.element.onclick = toggle;
  }

  /** @param {Entry} member @param {number} now @param {boolean} own */
  draw(member, now, own) {
    const [state, , address, tags, version, rtt, since, by] = this.element.cells;
    const gone = member.state === 'dead' || member.state === 'left';
    if (member !== this.#drawn) {
      this.#drawn = member;
      this.element.dataset.state = state.className = member.state;
      fill(state, sign(member.state),
        member.leaving && member.state === 'alive' ? 'leaving' : STATE_WORDS[member.state]);
      const texts = [member.addr, member.tagText, member.version, member.suspectedBy];
      [address, tags, version, by].forEach((cell, i) => {
        fill(cell, untrusted(texts[i]));
        cell.title = printable(texts[i]);
      });
      since.title = member.since ? exactTime(member.since) : '';
    }
    const trip = own ? 'self' : member.rtt_us && !gone ? `${millis(member.rtt_us)} ms` : '–';
    const age = member.since ? duration(now - member.since) : '–';
    if (rtt.textContent !== trip) rtt.textContent = trip;
    if (since.textContent !== age) since.textContent = age;
  }
}

export class MemberTable {
  /** @type {string[]} */ namesInView = [];
  /** @type {?Details} */ details = null;
  /** @type {Map<string, Row>} */ #rows = new Map();
  #filter = /** @type {HTMLInputElement} */ (byId('filter'));
  #scroll = byId('member-scroll');
  #heads = [...byId('member-table').querySelectorAll('th')];
  #spacers = [0, 1].map(() => el('tr', {'aria-hidden': 'true'}, el('td')));
  #detailsPx = 0;
  /** The row that is the tab stop. */ #current = '';

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    this.#filter.oninput = () => page.view.setFilter(this.#filter.value);
    this.#filter.onkeydown = (event) => {
      if (event.key !== 'ArrowDown') return;
      event.preventDefault();
      this.#focusRow(0);
    };
    for (const head of this.#heads) head.onclick = () => page.view.sortBy(head.dataset.sort ?? '');
    this.#scroll.onscroll = () => this.draw();
    addEventListener('resize', () => this.draw());
    byId('member-rows').onkeydown = (event) => this.#move(event);
  }

  rewind() { this.#scroll.scrollTop = 0; }

  /** Closes the open row, or else clears the filter. */
  escape() {
    if (this.details?.element.isConnected) this.#toggle(this.details.name);
    else this.page.view.setFilter('');
  }

  draw() {
    const {cluster, view: {members}} = this.page;
    const {longestName} = cluster.totals;
    byId('members').style.setProperty('--name', `${longestName}`);
    byId('members').classList.toggle('long', longestName > 20);
    const open = this.#openIndex();
    if (open < 0) this.details = null;
    this.#detailsPx = this.details ? this.details.element.offsetHeight || this.#detailsPx : 0;
    const top = this.#scroll.scrollTop;
    const height = parseFloat(getComputedStyle(this.#scroll).maxHeight);
    const fitting = Math.ceil(height / ROW_PX);
    const passed = Math.min(Math.max(top - (open + 1) * ROW_PX, 0), this.#detailsPx);
    const first = Math.max(0,
      Math.min(Math.floor((top - passed) / ROW_PX), members.length - fitting));
    const margin = members.length > ALL_ROWS_UP_TO ? MARGIN_ROWS : Infinity;
    const from = Math.max(0, first - margin);
    const to = Math.min(members.length, first + fitting + margin);
    this.namesInView = members.slice(first, first + fitting).map(({name}) => name);
    const stop = this.namesInView.includes(this.#current) ? this.#current : this.namesInView[0];

    const former = this.#rows;
    this.#rows = new Map();
    const elements = members.slice(from, to).flatMap((member, i) => {
      const {name} = member;
      const index = from + i;
      const row = former.get(name) ?? new Row(name, () => this.#toggle(name));
      this.#rows.set(name, row);
      row.draw(member, cluster.now(), name === cluster.self?.name);
      set(row.element, 'aria-rowindex', index + (this.details && index > open ? 3 : 2));
      set(row.button, 'aria-expanded', index === open);
      set(row.button, 'tabindex', name === stop ? 0 : -1);
      if (!this.details || index !== open) return [row.element];
      this.details.draw(member, this.#heads.filter((head) => head.offsetWidth).length);
      set(this.details.element, 'aria-rowindex', index + 3);
      return [row.element, this.details.element];
    });
    const [above, below] = this.#spacers;
    above.style.height = `${this.#offset(from)}px`;
    below.style.height = `${this.#offset(members.length) - this.#offset(to)}px`;
    arrange(byId('member-rows'), [above, ...elements, below]);
    this.#drawHeading();
  }

  #drawHeading() {
    const {cluster: {members: {size}}, view, view: {members: {length}}} = this.page;
    if (this.#filter.value !== view.filter) this.#filter.value = view.filter;
    fill(byId('member-count'), length < size ? `${count(length)} of ${count(size)}` : count(size));
    byId('no-members').hidden = length > 0;
    set(byId('member-table'), 'aria-rowcount', length + (this.details ? 2 : 1));
    for (const head of this.#heads) {
      if (head.dataset.sort !== view.column) head.removeAttribute('aria-sort');
      else set(head, 'aria-sort', view.reversed ? 'descending' : 'ascending');
    }
  }

  /** @param {string} name */
  #indexOf(name) { return this.page.view.members.findIndex((member) => member.name === name); }

  #openIndex() { return this.details ? this.#indexOf(this.details.name) : -1; }

  /** @param {number} index */
  #offset(index) { return index * ROW_PX + (index > this.#openIndex() ? this.#detailsPx : 0); }

  /** @param {string} name */
  #toggle(name) {
    this.details = this.details?.name === name ? null : new Details(this.page, name);
    this.#detailsPx = 0;
    this.#focusRow(this.#indexOf(name));
  }

  /** @param {KeyboardEvent} event */
  #move(event) {
    const rows = this.namesInView.length - 1;
    const step = {
      ArrowUp: -1, ArrowDown: 1, PageUp: -rows, PageDown: rows, Home: -Infinity, End: Infinity,
    }[event.key];
    const [name] = [...this.#rows].find(([, row]) => row.button === event.target) ?? [];
    if (!step || name === undefined) return;
    event.preventDefault();
    this.#focusRow(this.#indexOf(name) + step);
  }

  /** @param {number} wanted */
  #focusRow(wanted) {
    const {members} = this.page.view;
    if (!members.length) return;
    const index = Math.max(0, Math.min(wanted, members.length - 1));
    const top = this.#offset(index);
    const {scrollTop, clientHeight} = this.#scroll;
    this.#scroll.scrollTop = Math.min(top, Math.max(scrollTop, top + 2 * ROW_PX - clientHeight));
    this.#current = members[index].name;
    this.draw();
    this.#rows.get(this.#current)?.button.focus();
  }
}
