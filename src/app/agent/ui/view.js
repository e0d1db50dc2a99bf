// The member filter and sort order, both stored in the URL fragment.
import {compare, natural} from './cluster.js';
import {STATE_WORDS} from './format.js';

const STATE_ORDER = {suspect: 0, dead: 1, alive: 2, left: 3};

/** @type {Record<string, (member: Entry) => string | number>} */
const SORT_KEYS = {
  state: (member) => STATE_ORDER[member.state],
  name: (member) => member.nameKey,
  address: (member) => natural(member.addr),
  tags: (member) => natural(member.tagText),
  version: (member) => natural(member.version),
  rtt: (member) => member.rtt_us ?? -1,
  since: (member) => -(member.since ?? 0),
  by: (member) => natural(member.suspectedBy) || '\uffff',
};

/** @param {string} word @returns {(member: Entry) => boolean} */
function parseWord(word) {
  const [, field, value] = /^(state|tag|version|by):(.*)/.exec(word) ?? [];
  const lower = word.toLowerCase();
  switch (field) {
    case 'state':
      return ({state}) => state.startsWith(value) || STATE_WORDS[state].startsWith(value);
    case 'tag':
      return ({pairs}) => pairs.some((pair) =>
        value.includes('=') ? pair === value : pair.startsWith(`${value}=`));
    case 'version':
      return ({version}) => version === value || version.startsWith(`${value}.`);
    case 'by':
      return ({suspectedBy}) => suspectedBy === value;
    default:
      return ({searchText}) => searchText.includes(lower);
  }
}

/** @param {string} filter @returns {(member: Entry) => boolean} */
function parseFilter(filter) {
  const words = filter.split(/\s+/).filter((word) => word && word !== '-');
  if (!words.some((word) => word.startsWith('state:'))) words.push('-state:left');
  const terms = words.map((word) =>
    ({wanted: word[0] !== '-', matches: parseWord(word.replace(/^-/, ''))}));
  return (member) => terms.every(({wanted, matches}) => matches(member) === wanted);
}

export class View {
  filter = '';
  column = 'state';
  reversed = false;
  /** @type {Entry[]} */ #members = [];
  #revision = -1;

  /** @param {Cluster} cluster @param {() => void} changed */
  constructor(cluster, changed) {
    this.cluster = cluster;
    this.changed = changed;
    this.#read();
    addEventListener('hashchange', () => {
      this.#read();
      changed();
    });
  }

  get members() {
    if (this.#revision !== this.cluster.revision) {
      this.#revision = this.cluster.revision;
      const direction = this.reversed ? -1 : 1;
      this.#members = [...this.cluster.members.values()].filter(parseFilter(this.filter))
        .map((member) => ({member, key: SORT_KEYS[this.column](member), name: member.nameKey}))
        .sort((a, b) => direction * compare(a.key, b.key) || compare(a.name, b.name))
        .map(({member}) => member);
    }
    return this.#members;
  }

  /** @param {string} filter */
  setFilter(filter) {
    this.filter = filter;
    this.#write();
  }

  /** @param {string} column */
  sortBy(column) {
    this.reversed = column === this.column && !this.reversed;
    this.column = column;
    this.#write();
  }

  #read() {
    const fields = new URLSearchParams(location.hash.slice(1));
    const sort = fields.get('sort') ?? '';
    const column = sort.replace(/^-/, '');
    this.filter = fields.get('filter') ?? '';
    this.column = Object.hasOwn(SORT_KEYS, column) ? column : 'state';
    this.reversed = sort !== column;
    this.#revision = -1;
  }

  #write() {
    const fields = new URLSearchParams(this.filter ? {filter: this.filter} : {});
    const sort = (this.reversed ? '-' : '') + this.column;
    if (sort !== 'state') fields.set('sort', sort);
    this.#revision = -1;
    this.changed();
    history.replaceState(null, '', `#${fields}`);
  }
}
