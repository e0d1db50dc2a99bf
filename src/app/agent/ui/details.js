// An expanded row: the member's history, its state and the available actions.
import {Problem, describe, memberPath} from './api.js';
import {el, fill, untrusted, printable, say, set} from './dom.js';
import {clock, count, duration, props, millis, timestamp} from './format.js';
import {Reloader} from './reloader.js';

const STATE_ROWS = 100;
const CHARACTERS = 300;

/** @param {string} text */
const shortened = (text) =>
  untrusted(text.slice(0, CHARACTERS) + (text.length > CHARACTERS ? '…' : ''));

/** @param {Record<string, string>} entry */
const stateRow = ({key, key_hex, value, value_hex}) => [
  el('dt', {}, shortened(key ?? `hex ${key_hex}`)),
  el('dd', {}, shortened(value ?? `hex ${value_hex}`))];

export class Details {
  #history = el('div', {}, 'Loading…');
  #props = el('dl', {class: 'props'});
  #result = el('span', {id: 'action-result', role: 'status'});
  #actions = el('div', {class: 'actions'});
  #state = el('div', {id: 'state'});
  element = el('tr', {id: 'details'}, el('td', {},
    el('div', {class: 'report'}, this.#history, this.#props), this.#actions, this.#state));
  reloader = new Reloader(() => this.#loadState());
  /** @type {?Entry} */ #member = null;
  /** @type {?Detail} */ #report = null;
  #requests = 0;

  /** @param {Page} page @param {string} name */
  constructor(page, name) {
    this.page = page;
    this.name = name;
    const hint = 'Type the name to confirm';
    const ping = el('button', {id: 'ping'}, 'Ping');
    const typed = el('input',
      {id: 'remove-name', placeholder: hint, 'aria-label': hint, size: '24', autocomplete: 'off'});
    const remove = el('button', {id: 'remove', class: 'dead', disabled: ''}, 'Remove');
    typed.oninput = () => { remove.disabled = typed.value !== printable(name); };
    ping.onclick = () => this.#act(async () => {
      const {us} = await page.api.json('pings', {method: 'POST', body: {to: name}});
      return `Responded in ${millis(us)} ms.`;
    });
    remove.onclick = () => this.#act(async () => {
      await page.api.json(`${memberPath(name)}?prune=true`, {method: 'DELETE'});
      return 'Removed. A member that is still running will rejoin.';
    });
    this.#actions.append(ping, typed, remove, this.#result);
  }

  /** @param {Entry} member @param {number} columns */
  draw(member, columns) {
    const {api, cluster} = this.page;
    if (member !== this.#member) {
      this.#member = member;
      this.refresh();
    }
    set(this.element.cells[0], 'colspan', columns);
    if (cluster.self?.replicates_state) this.reloader.run();
    this.#actions.hidden = !api.token || !cluster.self?.writable;
    const {answered, lost, probes, incarnation} = this.#report ?? member;
    fill(this.#props, ...props({
      name: member.name,
      address: member.addr,
      version: member.version,
      'last response': answered ? `${clock(answered)}, ${duration(cluster.now() - answered)} ago`
        : lost ? 'no probe answered' : '',
      'probes lost': probes ? `${lost} of the last ${probes}` : 'not probed yet',
      incarnation: String(incarnation),
      tags: member.pairs.join(' ') || member.tagText,
    }));
  }

  async refresh() {
    const request = ++this.#requests;
    this.reloader.stale = true;
    try {
      /** @type {Detail} */
      const report = await this.page.api.json(memberPath(this.name));
      if (request !== this.#requests) return;
      this.#report = report;
      const steps = report.history.map(({t, text}) => el('li', {}, timestamp(t), untrusted(text)));
      fill(this.#history, el('p', {}, untrusted(report.explanation)),
        el('ol', {'aria-label': 'History, newest first'}, ...steps.reverse()));
      this.page.draw();
      if (request === 1) this.#reveal();
    } catch (error) {
      if (!this.#report) fill(this.#history, say`Cannot load the history: ${describe(error)}.`);
    }
  }

  async #loadState() {
    try {
      const {keys, bytes, entries} = await this.page.api.json(memberPath(this.name, 'state'));
      fill(this.#state, `State: ${count(keys)} ${keys === 1 ? 'key' : 'keys'}`,
        keys > STATE_ROWS ? `, the first ${STATE_ROWS} shown` : '',
        el('dl', {class: 'props'}, ...entries.slice(0, STATE_ROWS).flatMap(stateRow)));
      return bytes / 100;  // limits the load on the agent
    } catch (error) {
      if (!(error instanceof Problem)) throw error;
      fill(this.#state, untrusted(error.message));
      return 0;
    }
  }

  /** Scrolls the details into view, keeping the member's row visible. */
  #reveal() {
    this.element.scrollIntoView({block: 'nearest'});
    this.element.previousElementSibling?.scrollIntoView({block: 'nearest'});
  }

  /** @param {() => Promise<string>} action */
  async #act(action) {
    fill(this.#result, 'Waiting…');
    fill(this.#result, await this.page.token.authorized(action)
      .catch((error) => say`Failed: ${describe(error)}.`));
  }
}
