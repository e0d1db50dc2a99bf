// The reachability matrix. Until a test is run, it shows this agent's own probe results.
import {deadline, describe, memberPath} from './api.js';
import {compare, natural} from './cluster.js';
import {byId, el, fill, untrusted, moveByArrows, printable, say, set} from './dom.js';
import {clock, duration, millis} from './format.js';

/**
 * @typedef {{members: string[], rows: {from: string, us: (?number)[]}[],
 *   findings?: string[]}} Result
 * @typedef {[text: string, style: string, meaning: string]} Cell
 */

const MEMBERS = 32;
const TAG_CHOICES = 50;
const RATIOS = [1, 1.5, 3, 10, Infinity];
const ESTIMATE_SECONDS = 300;

/** @param {(?number)[]} figures */
function median(figures) {
  const sorted = figures.map(Number).filter(Boolean).sort((a, b) => a - b);
  return sorted[sorted.length >> 1] ?? 1;
}

/** @param {?number} us @param {number} usual @returns {Cell} */
function toCell(us, usual, mark = '') {
  if (us === null) return ['·', 'muted', 'not measured'];
  if (us === 0) return ['x', 'broken', 'unreachable'];
  const text = mark + millis(us);
  return [text, `step${RATIOS.findIndex((ratio) => us <= ratio * usual)}`, `${text} ms`];
}

export class Reach {
  // The members in this agent's own row.
  /** @type {string[]} */ namesInView = [];
  /** @type {Map<string, {t: number, us: ?number}>} */ #estimates = new Map();
  #table = /** @type {HTMLTableElement} */ (byId('reach-table'));
  #choice = /** @type {HTMLSelectElement} */ (byId('reach-choice'));
  #button = byId('reach-test');
  #layout = '';
  #tested = false;
  #running = false;

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    this.#button.onclick = () => this.#test();
    this.#choice.onchange = () => this.draw();
    this.#choice.onfocus = this.#choice.onpointerenter = () => this.#offerTags();
    this.#offerTags();
    moveByArrows(this.#table, 'tbody td', () => this.#table.rows[0].cells.length - 1);
  }

  draw() {
    const {cluster, cluster: {self}} = this.page;
    set(this.#button, 'aria-disabled', this.#running || !self?.writable);
    fill(this.#button, this.#running ? 'Testing…' : 'Test now');
    if (this.#tested || !self) return;
    const names = this.namesInView = this.#choose();
    const members = names.flatMap((name) => cluster.members.get(name) ?? []);
    const usual = median(members.map(({rtt_us}) => rtt_us));
    const figures = members.map(({name, state, rtt_us}) => state === 'dead' ? toCell(0, usual)
      : rtt_us ? toCell(rtt_us, usual) : toCell(this.#estimates.get(name)?.us || null, usual, '~'));
    const ages = members.map(/** @returns {Cell} */ ({answered}) =>
      [answered ? duration(cluster.now() - answered) : '', 'muted', '']);
    this.#drawTable('Not tested yet. Round-trip times from this agent in ms; ~ is an estimate.' +
      (self.writable ? '' : ' Set http_token_file to enable tests.'),
    names, [self.name, 'age'], [figures, ages]);
  }

  /** Fetches estimates for members that this agent has not probed. */
  async refresh() {
    const {api, cluster} = this.page;
    for (const [name, {t}] of this.#estimates) {
      if (cluster.now() - t > ESTIMATE_SECONDS) this.#estimates.delete(name);
    }
    for (const name of this.namesInView) {
      const member = cluster.members.get(name);
      if (member?.state !== 'alive' || member.rtt_us) continue;
      if (name === cluster.self?.name || this.#estimates.has(name)) continue;
      const estimate = {t: cluster.now(), us: null};
      this.#estimates.set(name, estimate);
      try {
        estimate.us = (await api.json(memberPath(name))).estimated_rtt_us;
      } catch {
        return;  // The cell stays empty.
      }
    }
  }

  #offerTags() {
    const chosen = this.#choice.value;
    const keys = new Set(this.page.view.members.flatMap(({tags}) => Object.keys(tags ?? {})));
    const offered = new Set([...[...keys].sort().slice(0, TAG_CHOICES), chosen].filter(Boolean));
    fill(this.#choice, new Option('failing first, then filtered', ''),
      ...[...offered].map((key) => new Option(`one per ${printable(key)}`, key)));
    this.#choice.value = chosen;
  }

  #choose() {
    const {cluster, view} = this.page;
    const tag = this.#choice.value;
    if (tag) {
      /** @type {Map<string, Entry>} */
      const byValue = new Map();
      for (const member of view.members) {
        const value = member.tags?.[tag];
        if (typeof value !== 'string' || member.state !== 'alive' || member.name_hex) continue;
        // Only members with a version tag respond to a test.
        if (!byValue.get(value)?.tags?.gossipod) byValue.set(value, member);
      }
      return [...byValue.values()].slice(0, MEMBERS).map(({name}) => name);
    }
    // Each accuser follows the member it suspected, so that a truncated list still has responders.
    const failing = [...cluster.totals.suspect, ...cluster.recentlyFailed].slice(0, MEMBERS)
      .flatMap((member) => [member, cluster.members.get(member.suspectedBy) ?? member]);
    const shown = view.members.filter(({state}) => state === 'alive').slice(0, MEMBERS);
    return [...new Set([...failing, ...shown, ...view.members.slice(0, MEMBERS)])]
      .filter(({name_hex}) => !name_hex).slice(0, MEMBERS).map(({name}) => name);
  }

  async #test() {
    if (this.#running) return;
    this.#running = true;
    fill(byId('reach-error'));
    this.draw();
    await this.page.token.authorized(() => this.#run())
      .catch((error) => fill(byId('reach-error'), say`The test failed: ${describe(error)}.`));
    this.#running = false;
    this.draw();
  }

  async #run() {
    /** @type {Result} */
    let result = {members: this.#choose(), rows: []};
    const answers = this.page.api.stream('reach',
      {method: 'POST', body: {members: result.members}, signal: deadline()});
    for await (const {event, data} of answers) {
      if (event === 'row') result.rows.push(data);
      else result = {...result, ...data};
      this.#drawResult(result);
    }
    if (!result.findings) throw new Error('the stream ended early');
  }

  /** @param {Result} result */
  #drawResult({members, rows, findings}) {
    this.#tested = true;
    this.namesInView = [];
    const usual = median(rows.flatMap(({us}) => us));
    // One order for rows and columns keeps the diagonal.
    const order = members.map((name, index) => {
      const row = rows.find(({from}) => from === name)?.us;
      const links = [...row ?? [], ...rows.map(({us}) => us[index])];
      const member = this.page.cluster.members.get(name);
      /** @type {Cell} */
      const missing = member && !member.tags?.gossipod ? ['–', 'muted', 'not asked']
        : findings ? ['?', 'silent', 'no response'] : ['', '', 'waiting'];
      return {name, index, row, missing, broken: links.filter((us) => us === 0).length};
    }).sort((a, b) => b.broken - a.broken || compare(natural(a.name), natural(b.name)));
    const cells = order.map((from) => order.map((to) =>
      from.row || from === to ? toCell(from.row?.[to.index] ?? null, usual) : from.missing));
    const names = order.map(({name}) => name);
    this.#drawTable(`Tested at ${clock(this.page.cluster.now())}. Row to column, in ms.`,
      names, names, cells);
    fill(byId('findings'), ...(findings ?? []).map((text) => el('li', {}, untrusted(text))));
    byId('legend').hidden = false;
  }

  /**
   * Reuses the cells while the size is unchanged, which preserves the focus.
   * @param {string} caption @param {string[]} columns @param {string[]} rows
   * @param {Cell[][]} cells
   */
  #drawTable(caption, columns, rows, cells) {
    const table = this.#table;
    const layout = `${columns.length} by ${rows.length}`;
    if (layout !== this.#layout) {
      this.#layout = layout;
      table.replaceChildren(
        el('thead', {}, el('tr', {}, el('td'), ...columns.map(() => el('th', {scope: 'col'})))),
        el('tbody', {}, ...rows.map((_, y) => el('tr', {}, el('th', {scope: 'row'}),
          ...columns.map((_, x) => el('td', {tabindex: x + y ? '-1' : '0'}))))));
    }
    const heads = table.querySelectorAll('th');
    [...columns, ...rows].forEach((name, i) => {
      if (heads[i].title === printable(name)) return;
      heads[i].title = printable(name);
      fill(heads[i], untrusted(name));
    });
    table.classList.toggle('own', !this.#tested);
    fill(table.createCaption(), caption);
    cells.forEach((row, y) => row.forEach(([text, style, meaning], x) => {
      const cell = table.rows[y + 1].cells[x + 1];
      if (cell.textContent !== text) cell.textContent = text;
      set(cell, 'class', style);
      set(cell, 'title', meaning && printable(`${rows[y]} to ${columns[x]}: ${meaning}`));
    }));
  }
}
