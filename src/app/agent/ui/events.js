// The event list and its per-minute bar chart.
import {arrange, byId, el, fill, moveByArrows, say, set} from './dom.js';
import {HEALTH_STATES, bold, clock, count, duration, sign, timestamp} from './format.js';

/**
 * A line represents `times` events, from `first` to `t`. Its kind may also be flap or flood.
 * @typedef {ClusterEvent & {first: number, times: number, element?: HTMLElement}} Line
 */

const LINES = 500;
const LINES_PER_SECOND = 50;
const MINUTES = 60;
const FLAP_SECONDS = 600;

/** @param {number} t */
const minuteOf = (t) => Math.floor(t / 60);

/** @param {number} minute */
const minuteText = (minute) => clock(minute * 60).slice(0, 5);

/** @param {Line} line @returns {[State, Node]} */
function sentence(line) {
  const who = bold(line.node ?? '');
  const accuser = line.accuser || line.by;
  const by = accuser ? say` by ${accuser}` : '';
  switch (line.kind) {
    case 'join': return ['alive', say`${who} joined`];
    case 'alive': return ['alive', say`${who} recovered`];
    case 'update': return ['alive', say`${who} was updated`];
    case 'suspect': return ['suspect', say`${who} suspected${by}`];
    case 'dead': return ['dead', by ? say`${who} failed, suspected${by}` : say`${who} failed`];
    case 'leaving': return ['left', say`${who} is leaving`];
    case 'leave': return ['left', say`${who} left`];
    case 'reap': return ['left', say`${who} was removed from the list`];
    case 'conflict':
      return ['suspect', say`Name conflict: ${who} is also used by ${line.other ?? 'a node'}`];
    case 'refuted': return ['suspect', say`This agent refuted a suspicion${by}`];
    case 'isolated': return ['dead', say`This agent is isolated: no other member responds`];
    case 'reconnected': return ['alive', say`This agent is no longer isolated`];
    case 'user': return ['left', say`User event ${bold(line.name ?? '')}`];
    case 'missed': return ['suspect', say`Missed ${count(line.count ?? 0)} messages`];
    case 'message': return ['left', say`Message from ${line.from ?? 'a member'}`];
    case 'service': {
      const {name = '', port, health = ''} = line;
      const change = health === line.previous ? 'changed its tags'
        : {removed: 'was removed', maintenance: 'is in maintenance'}[health];
      return [HEALTH_STATES[health] ?? 'left',
        say`${bold(name)}${port ? `:${port}` : ''} on ${who} ${change ?? `is ${health}`}`];
    }
    case 'flap': {
      const often = `, ${line.times} times in ${duration(line.t - line.first)}`;
      return ['suspect', say`${who} suspected and recovered${line.times > 1 ? often : ''}`];
    }
    case 'flood':
      return ['suspect',
        say`Over ${LINES_PER_SECOND} events per second: ${count(line.times)} not shown`];
    default: return ['left', say`${who} ${line.kind}`];
  }
}

/** @param {Line} line */
function toElement(line) {
  const [state, text] = sentence(line);
  return el('li', {}, timestamp(line.t), sign(state), text);
}

export class EventList {
  // Newest first.
  /** @type {Line[]} */ #lines = [];
  /** @type {Map<number, {deaths: number, others: number}>} */ #minutes = new Map();
  /** @type {?number} */ #chosen = null;
  #second = {t: 0, events: 0, flooded: false};
  #bars = Array.from({length: MINUTES}, (_, i) =>
    el('button', {tabindex: i === MINUTES - 1 ? '0' : '-1'}));
  #drawnMinute = 0;
  #changed = true;

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    byId('bars').append(...this.#bars);
    moveByArrows(byId('bars'), 'button', () => 0);
    byId('all-minutes').onclick = () => this.choose(null);
  }

  /** @param {ClusterEvent} event */
  add(event) {
    const {t, kind} = event;
    const counts = this.#minutes.get(minuteOf(t)) ?? {deaths: 0, others: 0};
    counts[kind === 'dead' ? 'deaths' : 'others']++;
    this.#minutes.set(minuteOf(t), counts);

    /** @type {Line} */
    const line = {...event, first: t, times: 1};
    if (this.#floods(t)) {
      Object.assign(line, {kind: 'flood', node: undefined});
      if (this.#lines[0]?.kind === 'flood') line.times += this.#absorb(line, 'flood');
    } else if (kind === 'alive' && this.#absorb(line, 'suspect')) {
      line.kind = 'flap';
      line.times += this.#absorb(line, 'flap');
    }
    if (this.#lines.unshift(line) > LINES) this.#lines.pop();
    this.#changed = true;
  }

  /** @param {?number} minute */
  choose(minute) {
    this.#chosen = minute;
    this.#changed = true;
    this.draw();
  }

  draw() {
    const now = minuteOf(this.page.cluster.now());
    if (!this.#changed && now === this.#drawnMinute) return;
    this.#changed = false;
    this.#drawnMinute = now;
    const chosen = this.#chosen;
    const lines = this.#lines.filter(({first, t}) =>
      chosen === null || (minuteOf(first) <= chosen && chosen <= minuteOf(t)));
    arrange(byId('event-list'), lines.map((line) => line.element ??= toElement(line)));
    byId('no-events').hidden = lines.length > 0;
    byId('all-minutes').hidden = chosen === null;
    if (chosen !== null) fill(byId('all-minutes'), `Showing ${minuteText(chosen)}. Show all`);
    this.#drawBars(now - MINUTES + 1);
  }

  // Counts an event. A flood lasts until a second stays within the limit.
  /** @param {number} time */
  #floods(time) {
    const t = Math.floor(time);
    const last = this.#second;
    if (t !== last.t) {
      this.#second = {t, events: 0, flooded: t === last.t + 1 && last.events > LINES_PER_SECOND};
    }
    return ++this.#second.events > LINES_PER_SECOND || this.#second.flooded;
  }

  /**
   * Merges the member's previous line into this one if it has that kind. Returns its `times`.
   * @param {Line} line @param {string} kind
   */
  #absorb(line, kind) {
    const index = this.#lines.findIndex(({node}) => node === line.node);
    const previous = this.#lines[index];
    if (previous?.kind !== kind || line.first - previous.t > FLAP_SECONDS) return 0;
    this.#lines.splice(index, 1);
    line.first = previous.first;
    return previous.times;
  }

  /** @param {number} oldest */
  #drawBars(oldest) {
    let most = 4;
    for (const [minute, {deaths, others}] of this.#minutes) {
      if (minute < oldest) this.#minutes.delete(minute);
      else most = Math.max(most, deaths, others);
    }
    /** @param {number} events @param {number} px */
    const height = (events, px) => `${events && Math.round(3 + px * Math.sqrt(events / most))}px`;
    this.#bars.forEach((bar, i) => {
      const minute = oldest + i;
      const {deaths = 0, others = 0} = this.#minutes.get(minute) ?? {};
      bar.style.setProperty('--up', height(others, 21));
      bar.style.setProperty('--down', height(deaths, 11));
      set(bar, 'title', `${minuteText(minute)}: ${deaths} failed, ${others} other`);
      set(bar, 'aria-pressed', minute === this.#chosen);
      bar.onclick = () => this.choose(minute === this.#chosen ? null : minute);
    });
  }
}
