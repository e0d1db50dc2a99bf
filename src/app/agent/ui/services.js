// The cluster's services. Each row expands to a list of instances.
import {compare, natural} from './cluster.js';
import {arrange, byId, el, fill, say, untrusted} from './dom.js';
import {HEALTH_STATES, bold, count, health, sign} from './format.js';

/** @typedef {import('./api.js').Instance} Instance */
/** @typedef {Instance & {endpoint: string, key: string, text: string}} Entry */

const ROWS = 100;  // of services, and of each service's instances
const ORDER = Object.keys(HEALTH_STATES);

/** @param {number} total */
const overflow = (total) => total > ROWS
  ? [el('p', {class: 'muted'}, `${count(total - ROWS)} more. Use the filter to find them.`)] : [];

/** @param {Entry} a @param {Entry} b */
const worstFirst = (a, b) =>
  ORDER.indexOf(a.health) - ORDER.indexOf(b.health) || compare(a.key, b.key);

export class Services {
  /** @type {Map<string, Entry>} */ instances = new Map();
  /** @type {Entry[]} */ failing = [];
  /** @type {Map<string, HTMLDetailsElement>} */ #rows = new Map();
  #filter = /** @type {HTMLInputElement} */ (byId('service-filter'));
  #changed = true;

  constructor() { this.#filter.oninput = () => this.#render(); }

  /** @param {Instance[]} instances */
  load(instances) {
    this.instances.clear();
    this.#changed = true;
    for (const instance of instances) this.apply(instance);
  }

  /** @param {Instance} instance */
  apply(instance) {
    const {name, node, address, port, health} = instance;
    const id = JSON.stringify([name, node, port]);
    const endpoint = port ? `${address.includes(':') ? `[${address}]` : address}:${port}` : address;
    const text = `${name} ${node} ${endpoint} ${health}`.toLowerCase();
    if (health === 'removed') this.instances.delete(id);
    else this.instances.set(id, {endpoint, text, key: natural(text), ...instance});
    this.#changed = true;
  }

  draw() { if (this.#changed) this.#render(); }

  #render() {
    this.#changed = false;
    const all = [...this.instances.values()].sort(worstFirst);
    const words = this.#filter.value.toLowerCase().split(/\s+/);
    const shown = all.filter(({text}) => words.every((word) => text.includes(word)));
    this.failing = all.filter(({health}) => health === 'failing');
    /** @type {Map<string, Entry[]>} */
    const groups = new Map();
    for (const entry of shown) {
      if (!groups.get(entry.name)?.push(entry)) groups.set(entry.name, [entry]);
    }
    this.#rows = new Map([...groups].slice(0, ROWS).map(([name, entries]) =>
      [name, this.#row(name, entries)]));
    arrange(byId('service-list'), [...this.#rows.values(), ...overflow(groups.size)]);
    fill(byId('service-count'), shown.length < all.length ? `${count(shown.length)} of ` : '',
      `${count(all.length)} ${all.length === 1 ? 'instance' : 'instances'}`);
  }

  /** @param {string} name @param {Entry[]} entries */
  #row(name, entries) {
    const row = this.#rows.get(name) ?? el('details', {}, el('summary'), el('div'));
    const totals = ORDER.flatMap((word) => {
      const {length} = entries.filter(({health}) => health === word);
      return length ? el('span', {class: HEALTH_STATES[word]}, `${count(length)} ${word}`) : [];
    });
    fill(row.children[0], say`${sign(HEALTH_STATES[entries[0].health])}${bold(name)}`, ...totals);
    const list = () => fill(row.children[1], ...row.open ? [
      ...entries.slice(0, ROWS).map((entry) =>
        el('p', {}, health(entry.health), bold(entry.node), untrusted(entry.endpoint))),
      ...overflow(entries.length)] : []);
    row.ontoggle = list;
    list();
    return row;
  }
}
