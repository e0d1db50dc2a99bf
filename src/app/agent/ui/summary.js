// The top of the page: header, verdict and tiles.
import {byId, el, fill, printable, say, set} from './dom.js';
import {SIGNS, STATE_WORDS, bold, clock, count, few, sign} from './format.js';

/** @typedef {import('./app.js').Page} Page */
/** @typedef {import('./api.js').State} State */

const ANNOUNCE_MS = 10000;

/** @param {import('./cluster.js').Entry} member */
function accusation({name, accusedBy, confirmations}) {
  if (!accusedBy) return bold(name);
  const agreed = confirmations ? `, ${confirmations} agreed` : '';
  const why = el('span', {class: 'muted'}, say`(accused first by ${accusedBy}${agreed})`);
  return say`${bold(name)} ${why}`;
}

// The first that holds.
/** @param {Page} page @returns {?[State, Node]} */
function verdict({cluster, feed}) {
  const {self, conflicts, lackingKeys, recentlyFailed: failed} = cluster;
  const {alive, suspect, dead, versions} = cluster.census;
  if (feed.locked) return ['left', say`This agent shows its members only with a token.`];
  if (feed.frozen) {
    return ['dead', self ? say`Frozen at ${clock(self.t)}, trying again.`
      : say`The agent does not answer, trying again.`];
  }
  if (self?.blind) return ['dead', say`This agent hears nobody: doubt its view, not the cluster.`];
  if (!cluster.members.size) return null;
  const late = cluster.growth('late_turns');
  if (late || cluster.unhealthy) {
    const why = late ? `${late} late ${late === 1 ? 'turn' : 'turns'} in the last minute`
      : 'its health score has been above 2 for a minute';
    return ['suspect', say`This agent is slow itself: ${why}.`];
  }
  if (failed.length) {
    return ['dead',
      say`${count(failed.length)} failed in the last 10 minutes: ${few(failed, accusation)}.`];
  }
  if (suspect.length) {
    return ['suspect', say`${count(suspect.length)} suspected now: ${few(suspect, accusation)}.`];
  }
  if (conflicts.length) {
    return ['suspect', say`Two addresses claim one name: ${few(conflicts, bold)}.`];
  }
  if (lackingKeys.length) return ['suspect', say`A key is missing on ${few(lackingKeys, bold)}.`];
  if (versions.length > 1) {
    const list = few(versions, ([version, members]) => say`${bold(version)} on ${count(members)}`);
    return ['suspect', say`${versions.length} versions are running: ${list}.`];
  }
  const earlier = dead.length ? `; ${count(dead.length)} failed earlier` : '';
  return ['alive', alive.length === 1 ? say`This agent is well, and alone${earlier}.`
    : say`All ${count(alive.length)} members are well${earlier}.`];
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
    fill(byId('viewer'), say`seen by ${bold(self.name)} (${self.addr})`,
      self.label ? say`, label ${self.label}` : '');
    if (feed.frozen) fill(byId('pulse'), 'frozen ', sign('dead'), clock(self.t));
    else fill(byId('pulse'), 'live ', sign('alive'), clock(cluster.now()));
  }

  #drawVerdict() {
    const found = verdict(this.page);
    if (!found) return;
    const [state, sentence] = found;
    fill(byId('verdict'), sign(state), sentence);
    const title = `${SIGNS[state]} gossipod ${printable(this.page.cluster.self?.name ?? '')}`;
    if (document.title !== title) document.title = title;
    // Screen readers get a copy that changes seldom enough to be heard out.
    const spoken = byId('announcement');
    if (spoken.textContent === sentence.textContent) return;
    if (performance.now() - this.#announced < ANNOUNCE_MS) return;
    fill(spoken, sentence.cloneNode(true));
    this.#announced = performance.now();
  }

  #drawTiles() {
    const {census, self, keys, lackingKeys, members} = this.page.cluster;
    byId('tiles').hidden = !members.size;
    for (const state of /** @type {State[]} */ (Object.keys(STATE_WORDS))) {
      const {length} = census[state];
      const mark = sign(state);
      mark.classList.remove(state);
      this.#drawTile(state, length ? state : 'muted',
        say`${mark}${bold(count(length))} ${STATE_WORDS[state]}`, `state:${state}`);
    }
    const {length} = census.versions;
    this.#drawTile('versions', length > 1 ? 'suspect' : 'muted',
      say`${bold(count(length))} ${length === 1 ? 'version' : 'versions'}`,
      `${length > 1 ? '-' : ''}version:${census.versions[0]?.[0] ?? ''}`);
    const health = self?.health_score ?? 0;
    this.#drawTile('health', health > 2 ? 'suspect' : 'muted', say`health ${bold(count(health))}`);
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
