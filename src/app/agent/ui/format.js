// Formatting of states, times, numbers and lists.
import {el, untrusted} from './dom.js';

export const STATE_WORDS = {alive: 'alive', suspect: 'suspected', dead: 'failed', left: 'left'};
export const SIGNS = {alive: '●', suspect: '▲', dead: '✕', left: '○'};
// Worst first.
/** @type {Record<string, State>} */
export const HEALTH_STATES =
  {failing: 'dead', starting: 'suspect', maintenance: 'left', passing: 'alive'};
const NUMBER = new Intl.NumberFormat('en');

/** @param {State} state */
export const sign = (state) =>
  el('span', {class: `sign ${state}`, 'aria-hidden': 'true'}, SIGNS[state]);

/** @param {string} word */
export const health = (word) =>
  el('span', {class: HEALTH_STATES[word]}, sign(HEALTH_STATES[word]), word);

/** @param {string} text */
export const bold = (text) => el('b', {}, untrusted(text));

/** @param {number} value */
export const count = (value) => NUMBER.format(value);

/** @param {number} t */
export const clock = (t) => new Date(t * 1000).toTimeString().slice(0, 8);

/** @param {number} t */
export const exactTime = (t) => new Date(t * 1000).toString();

/** @param {number} t */
export const timestamp = (t) => el('time', {title: exactTime(t)}, clock(t));

/** @param {number} seconds */
export function duration(seconds) {
  if (seconds < 60) return `${Math.max(0, Math.floor(seconds))} s`;
  if (seconds < 3600) return `${Math.floor(seconds / 60)} min`;
  if (seconds < 2 * 86400) return `${Math.floor(seconds / 3600)} h`;
  return `${Math.floor(seconds / 86400)} d`;
}

/** @param {number} us */
export const millis = (us) => (us / 1000).toFixed(us < 995 ? 2 : us < 9950 ? 1 : 0);

/**
 * "a, b, c and 9 more".
 * @template T @param {T[]} items @param {(item: T) => Node} show
 */
export function few(items, show, most = 3) {
  const shown = items.slice(0, most).flatMap((item) => [', ', show(item)]).slice(1);
  const more = items.length - most;
  return el('span', {}, ...shown, more > 0 ? ` and ${count(more)} more` : '');
}

// The content of a description list.
/** @param {Record<string, string>} values */
export const props = (values) => Object.entries(values).flatMap(([name, value]) =>
  value ? [el('dt', {}, name), el('dd', {}, untrusted(value))] : []);
