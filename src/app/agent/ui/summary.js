// The top of the page: header, status line and tiles.
import {byId, el, fill, printable, say, set} from './dom.js';
import {SIGNS, STATE_WORDS, bold, clock, count, few, sign} from './format.js';

const ANNOUNCE_MS = 10000;

/** @param {Entry} member */
function suspicion({name, suspectedBy, confirmations}) {
  if (!suspectedBy) return bold(name);
  const confirmed = confirmations ? `, confirmed by ${confirmations} more` : '';
  const why = el('span', {class: 'muted'}, say`(suspected by ${suspectedBy}${confirmed})`);
  return say`${bold(name)} ${why}`;
}

// Returns the most important status that applies.
/** @param {Page} page @returns {?[State, Node]} */
function verdict({cluster, feed, services}) {
  const {self, conflicts, lackingKeys, recentlyFailed: failed} = cluster;
  const {alive, suspect, dead, versions} = cluster.totals;
  if (feed.locked) return ['left', say`A token is required: see http_read_token_file.`];
  if (feed.frozen) {
    return ['dead', self ? say`No response since ${clock(self.t)}. Retrying.`
      : say`The agent is not responding. Retrying.`];
  }
  if (self?.blind) return ['dead', say`This agent is isolated, so its view is unreliable.`];
  if (!cluster.members.size) return null;
  const late = cluster.growth('late_turns');
  if (late || cluster.unhealthy) {
    const why = late ? `${late} event-loop ${late === 1 ? 'stall' : 'stalls'} in the last minute`
      : 'its health score has been above 2 for a minute';
    return ['suspect', say`This agent is degraded: ${why}.`];
  }
  if (failed.length) {
    return ['dead',
      say`${count(failed.length)} failed in the last 10 minutes: ${few(failed, suspicion)}.`];
  }
  if (suspect.length) {
    return ['suspect', say`${count(suspect.length)} suspected now: ${few(suspect, suspicion)}.`];
  }
  const failing = services.failing.filter(({node}) => cluster.members.get(node)?.state !== 'dead');
  if (failing.length) {
    const list = few(failing, ({name, node}) => say`${bold(name)} on ${node}`);
    return ['dead', say`Failing ${failing.length > 1 ? 'services' : 'service'}: ${list}.`];
  }
  if (conflicts.length) {
    return ['suspect', say`Name conflict: ${few(conflicts, bold)}.`];
  }
  if (lackingKeys.length) return ['suspect', say`A key is missing on ${few(lackingKeys, bold)}.`];
  if (versions.length > 1) {
    const list = few(versions, ([version, members]) => say`${bold(version)} on ${count(members)}`);
    return ['suspect', say`${versions.length} versions are running: ${list}.`];
  }
  const earlier = dead.length ? `; ${count(dead.length)} failed earlier` : '';
  return ['alive', alive.length === 1 ? say`This agent is healthy and has no peers${earlier}.`
    : say`All ${count(alive.length)} members are healthy${earlier}.`];
}

export class Summary {
  #announced = -Infinity;

  /** @param {Page} page */
  constructor(page) { this.page = page; }

  draw() {
    this.#drawHeader();
    this.#drawVerdict();
    this.#drawTiles();
  }

  #drawHeader() {
    const {api, cluster, cluster: {self}, feed} = this.page;
    fill(byId('token-open'), api.token ? 'Token set' : 'Token');
    byId('token-open').hidden = !feed.locked && !self?.writable;
    if (!self) return;
    fill(byId('viewer'), say`view from ${bold(self.name)} (${self.addr})`,
      self.label ? say`, label ${self.label}` : '');
    if (feed.frozen) fill(byId('pulse'), 'stale ', sign('dead'), clock(self.t));
    else fill(byId('pulse'), 'live ', sign('alive'), clock(cluster.now()));
  }

  #drawVerdict() {
    const found = verdict(this.page);
    if (!found) return;
    const [state, sentence] = found;
    fill(byId('verdict'), sign(state), sentence);
    const title = `${SIGNS[state]} gossipod ${printable(this.page.cluster.self?.name ?? '')}`;
    if (document.title !== title) document.title = title;
    // Screen readers get a copy that changes rarely enough to be read to the end.
    const spoken = byId('announcement');
    if (spoken.textContent === sentence.textContent) return;
    if (performance.now() - this.#announced < ANNOUNCE_MS) return;
    fill(spoken, sentence.cloneNode(true));
    this.#announced = performance.now();
  }

  #drawTiles() {
    const {cluster, cluster: {totals, self, keys, lackingKeys, members}} = this.page;
    byId('tiles').hidden = !members.size;
    for (const state of /** @type {State[]} */ (Object.keys(STATE_WORDS))) {
      const {length} = totals[state];
      const mark = sign(state);
      mark.classList.remove(state);
      this.#drawTile(state, length ? state : 'muted',
        say`${mark}${bold(count(length))} ${STATE_WORDS[state]}`, `state:${state}`);
    }
    const {length} = totals.versions;
    this.#drawTile('versions', length > 1 ? 'suspect' : 'muted',
      say`${bold(count(length))} ${length === 1 ? 'version' : 'versions'}`,
      `${length > 1 ? '-version:unknown -' : ''}version:${totals.versions[0]?.[0] ?? ''}`);
    const score = self?.health_score ?? 0;
    const trouble = self?.blind ? 'isolated'
      : score > 2 || cluster.growth('late_turns') ? 'degraded' : '';
    this.#drawTile('health', trouble ? 'suspect' : 'muted',
      say`agent ${bold(trouble || (score ? 'slow' : 'healthy'))}`);
    const ring = !self?.encrypted ? 'off' : !keys ? '?'
      : lackingKeys.length ? 'differ' : count(keys.keys.length);
    this.#drawTile('keys', lackingKeys.length ? 'suspect' : 'muted', say`keys ${bold(ring)}`);
  }

  /** @param {string} name @param {string} tone @param {Node} content @param {string} [filter] */
  #drawTile(name, tone, content, filter) {
    const {view} = this.page;
    const tile = byId(`tile-${name}`);
    set(tile, 'class', tone);
    fill(tile, content);
    if (!filter) return;
    set(tile, 'aria-pressed', view.filter === filter);
    tile.onclick = () => view.setFilter(view.filter === filter ? '' : filter);
  }
}
