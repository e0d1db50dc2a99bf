// The page's model of the cluster.

/** @typedef {ReturnType<typeof toEntry>} Entry */

const RECENT_SECONDS = 600;

// A sort key that orders digit sequences numerically.
/** @param {string} text */
export const natural = (text) =>
  text.toLowerCase().replace(/\d+/g, (digits) => digits.padStart(20, '0'));

/** @param {string | number} a @param {string | number} b */
export const compare = (a, b) => (a < b ? -1 : a > b ? 1 : 0);

// Precomputes a member's sort and filter keys.
/** @param {Member} member */
function toEntry(member) {
  const pairs = Object.entries(member.tags ?? {}).map(([key, value]) => `${key}=${value}`);
  const tagText = pairs.filter((pair) => !/^gossipod(_svc)?=/.test(pair)).join(' ') ||
    member.meta || member.meta_hex || '';
  const failing = member.state === 'suspect' || member.state === 'dead';
  return {
    pairs, tagText,
    version: member.tags?.gossipod || 'unknown',
    suspectedBy: (failing && (member.accuser || member.by)) || '',
    nameKey: natural(member.name),
    searchText: `${member.name} ${member.addr} ${tagText} ${member.tags?.gossipod_svc ?? ''}`
      .toLowerCase(),
    ...member,
  };
}

export class Cluster {
  /** @type {?Self} */ self = null;
  /** @type {?Keys} */ keys = null;
  /** @type {Map<string, Entry>} */ members = new Map();
  /** Increases when members change. */ revision = 0;
  /** @type {Stats[]} */ #samples = [];
  /** @type {Map<string, number>} */ #conflicts = new Map();
  #clockOffset = 0;
  #totals = {revision: -1, ...this.#count()};

  /** Uses the agent's clock, since the browser's may differ. */
  now() { return Date.now() / 1000 + this.#clockOffset; }

  /** @param {Self} self */
  setSelf(self) {
    if (self.started !== this.self?.started) this.#samples = [];
    this.self = self;
    this.#clockOffset = self.t - Date.now() / 1000;
  }

  /** @param {Member[]} members */
  setMembers(members) {
    // Presorting makes the sort in each render fast.
    const entries = members.map(toEntry).sort((a, b) => compare(a.nameKey, b.nameKey));
    this.members = new Map(entries.map((entry) => [entry.name, entry]));
    this.revision++;
  }

  // Does not copy the state, because an event may be newer than the response.
  /** @param {Member[]} members */
  setProbeStats(members) {
    for (const {name, rtt_us, answered, confirmations, state} of members) {
      const entry = this.members.get(name);
      if (entry?.state === state) Object.assign(entry, {rtt_us, answered, confirmations});
    }
    this.revision++;
  }

  /** @param {ClusterEvent} event @param {boolean} past */
  apply({kind, t, node = '', member}, past) {
    if (kind === 'conflict') this.#conflicts.set(node, t);
    if (past) return;
    if (kind === 'reap') this.members.delete(node);
    else if (member) this.members.set(member.name, toEntry(member));
    else return;
    this.revision++;
  }

  // Keeps just over a minute of samples.
  /** @param {Stats} sample */
  addStats(sample) {
    this.#samples = [...this.#samples.filter(({t}) => sample.t - t < 66), sample];
  }

  get stats() { return this.#samples.at(-1)?.stats ?? {}; }

  /** The seconds that growth() covers. */
  get observed() { return (this.#samples.at(-1)?.t ?? 0) - (this.#samples[0]?.t ?? 0); }

  /** @param {string} counter */
  growth(counter) { return this.stats[counter] - this.#samples[0]?.stats[counter] || 0; }

  get unhealthy() {
    return this.observed >= 60 && this.#samples.every(({stats}) => stats.health_score > 2);
  }

  get conflicts() {
    for (const [name, t] of this.#conflicts) {
      if (this.now() - t > RECENT_SECONDS) this.#conflicts.delete(name);
    }
    return [...this.#conflicts.keys()];
  }

  /** Newest first. */
  get recentlyFailed() {
    const from = this.now() - RECENT_SECONDS;
    return this.totals.dead.filter(({since}) => (since ?? 0) > from)
      .sort((a, b) => (b.since ?? 0) - (a.since ?? 0));
  }

  get lackingKeys() { return [...new Set(this.keys?.keys.flatMap((key) => key.missing))]; }

  /** Members by state, and known versions of live members, most common first. */
  get totals() {
    const {revision} = this;
    if (this.#totals.revision !== revision) this.#totals = {revision, ...this.#count()};
    return this.#totals;
  }

  #count() {
    /** @type {Record<Member['state'], Entry[]>} */
    const states = {alive: [], suspect: [], dead: [], left: []};
    /** @type {Map<string, number>} */
    const versions = new Map();
    let longestName = 0;
    for (const member of this.members.values()) {
      const {name, state, version} = member;
      longestName = Math.max(longestName, name.length);
      states[state].push(member);
      if (version !== 'unknown' && (state === 'alive' || state === 'suspect')) {
        versions.set(version, (versions.get(version) ?? 0) + 1);
      }
    }
    return {...states, longestName, versions: [...versions].sort((a, b) => b[1] - a[1])};
  }
}
