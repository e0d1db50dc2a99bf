// Keeps the cluster up to date by one stream and a slow poll. A hidden tab asks for nothing.
import {needsToken} from './api.js';

/**
 * @typedef {import('./api.js').MemberPage} MemberPage
 * @typedef {{changed(): void, event(event: import('./api.js').ClusterEvent): void,
 *   refused(): void, refresh(): void}} Listener
 */

const POLL_MS = 2000;
const FROZEN_MS = 5000;
const POLLS_PER_STATS = 2;
const POLLS_PER_REFRESH = 5;
const QUERY_BYTES = 4000;

const pause = () => new Promise((resolve) => setTimeout(resolve, POLL_MS));

/** @param {string} id */
function parseId(id) {
  const [process, number] = id.split('-');
  return {process, number: Number(number)};
}

export class Feed {
  /** Reading needs a token that we lack. */ locked = false;
  #session = new AbortController();
  #heard = performance.now();
  #lastId = '';

  /**
   * @param {import('./api.js').Api} api @param {import('./cluster.js').Cluster} cluster
   * @param {Listener} listener
   */
  constructor(api, cluster, listener) {
    this.api = api;
    this.cluster = cluster;
    this.listener = listener;
    document.addEventListener('visibilitychange', () => this.start());
  }

  get frozen() { return performance.now() - this.#heard > FROZEN_MS; }

  start() {
    this.#heard = performance.now();
    this.locked = false;
    this.#connect();
  }

  // Probes cause no events, so their figures are asked for.
  /** @param {string[]} names */
  async refreshFigures(names) {
    const terms = [...new Set(names)].map((name) => `name=${encodeURIComponent(name)}`);
    while (terms.length) {
      let query = terms.pop() ?? '';
      while (terms.length && query.length < QUERY_BYTES) query += `&${terms.pop()}`;
      /** @type {?MemberPage} */
      const page = await this.api.json(`members?${query}`).catch(() => null);
      if (page) this.cluster.setFigures(page.members);
    }
  }

  async #connect() {
    this.#session.abort();
    const session = this.#session = new AbortController();
    if (document.hidden) return;
    const {signal} = session;
    try {
      this.cluster.setSelf(await this.api.json('self'));
      await Promise.race([this.#follow(signal), this.#poll(signal)]);
    } catch (error) {
      if (needsToken(error) && !signal.aborted) {
        this.locked = !this.api.token;
        this.listener.refused();
      }
    }
    session.abort();
    await pause();
    if (session === this.#session && !this.locked) this.#connect();
  }

  // Returns when another process answers.
  /** @param {AbortSignal} signal */
  async #poll(signal) {
    const {api, cluster} = this;
    const started = cluster.self?.started;
    for (let turn = 0; cluster.self?.started === started; turn++) {
      if (turn % POLLS_PER_STATS === 0) cluster.addStats(await api.json('stats'));
      if (turn % POLLS_PER_REFRESH === 1) this.listener.refresh();
      await pause();
      if (signal.aborted) return;
      cluster.setSelf(await api.json('self'));
      this.#heard = performance.now();
    }
  }

  /** @param {AbortSignal} signal */
  async #follow(signal) {
    let known = await this.#load(signal);
    const after = parseId(this.#lastId).process === known.process ? this.#lastId : '0&last=500';
    for await (const {id, event, data} of this.api.stream(`events?after=${after}`, {signal})) {
      const {number} = parseId(id);
      if (event === 'reset' || number > known.number + 1) known = await this.#load(signal);
      if (event === 'reset') continue;
      this.cluster.apply(data, number <= known.number);
      known.number = Math.max(known.number, number);
      this.#lastId = id;
      this.#heard = performance.now();
      this.listener.event(data);
    }
  }

  // Gives the last event that all pages include.
  /** @param {AbortSignal} signal */
  async #load(signal) {
    /** @type {MemberPage} */
    let page = await this.api.json('members', {signal});
    const {members, event} = page;
    while (page.next) {
      page = await this.api.json(`members?after=${encodeURIComponent(page.next)}`, {signal});
      members.push(...page.members);
    }
    this.cluster.setMembers(members);
    this.#heard = performance.now();
    this.listener.changed();
    return parseId(event);
  }
}
