// The cluster's services. Each row expands to its instances.
import {deadline} from './api.js';
import {compare, natural} from './cluster.js';
import {arrange, byId, el, fill, say, untrusted} from './dom.js';
import {HEALTH_STATES, bold, count, health, sign} from './format.js';
import {Reloader} from './reloader.js';

/** @typedef {ReturnType<typeof toEntry>} Entry */

const ROWS = 100;  // of services, and of each service's instances
const ORDER = Object.keys(HEALTH_STATES);

/** @param {number} total */
const overflow = (total) => total > ROWS
  ? [el('p', {class: 'muted'}, `${count(total - ROWS)} more. Use the filter to find them.`)] : [];

/** @param {Entry} a @param {Entry} b */
const worstFirst = (a, b) =>
  ORDER.indexOf(a.health) - ORDER.indexOf(b.health) || compare(a.key, b.key);

/** @param {Instance} instance */
function toEntry(instance) {
  const {name, node, address, port, health, tags} = instance;
  const endpoint = port ? `${address.includes(':') ? `[${address}]` : address}:${port}` : address;
  const text = [name, node, endpoint, health, ...tags].join(' ').toLowerCase();
  return {endpoint, text, key: natural(text), ...instance};
}

export class Services {
  /** @type {Entry[]} */ instances = [];
  /** @type {Entry[]} */ failing = [];
  /** @type {Map<string, HTMLDetailsElement>} */ #rows = new Map();
  #filter = /** @type {HTMLInputElement} */ (byId('service-filter'));

  /** @param {Page} page */
  constructor(page) {
    this.#filter.oninput = () => this.#draw();
    this.reloader = new Reloader(async () => {
      const {services} = await page.api.list('services', 'all=true', deadline());
      this.instances = services.map(toEntry).sort(worstFirst);
      this.failing = this.instances.filter(({health}) => health === 'failing');
      this.#draw();
      page.draw();
      return services.length / 5;  // limits the load on the agent
    });
  }

  #draw() {
    const all = this.instances;
    const words = this.#filter.value.toLowerCase().split(/\s+/);
    const shown = all.filter(({text}) => words.every((word) => text.includes(word)));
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
      ...entries.slice(0, ROWS).map((entry) => el('p', {}, health(entry.health), bold(entry.node),
        ...[entry.endpoint, ...entry.tags].map(untrusted))),
      ...overflow(entries.length)] : []);
    row.ontoggle = list;
    list();
    return row;
  }
}
