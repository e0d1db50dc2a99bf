// Updates the model from an event stream and a slow poll. A hidden tab sends no requests.
import {needsToken} from './api.js';

/**
 * @typedef {{changed(): void, event(event: ClusterEvent): void, refused(): void,
 *   refresh(): void, state(name: string): void}} Listener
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
  /** True if reading requires a missing token. */ locked = false;
  #session = new AbortController();
  #lastResponse = performance.now();
  #lastId = '';

  /** @param {Api} api @param {Cluster} cluster @param {Listener} listener */
  constructor(api, cluster, listener) {
    this.api = api;
    this.cluster = cluster;
    this.listener = listener;
    document.addEventListener('visibilitychange', () => this.start());
  }

  get frozen() { return this.locked || performance.now() - this.#lastResponse > FROZEN_MS; }

  start() {
    this.#lastResponse = performance.now();
    this.locked = false;
    this.#connect();
  }

  // Probes produce no events, so their statistics are polled.
  /** @param {string[]} names */
  async refreshProbeStats(names) {
    const terms = [...new Set(names)].map((name) => `name=${encodeURIComponent(name)}`);
    while (terms.length) {
      let query = terms.pop() ?? '';
      while (terms.length && query.length < QUERY_BYTES) query += `&${terms.pop()}`;
      const page = await this.api.json(`members?${query}`).catch(() => null);
      if (page) this.cluster.setProbeStats(page.members);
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

  // Returns when the agent has restarted.
  /** @param {AbortSignal} signal */
  async #poll(signal) {
    const {api, cluster} = this;
    const started = cluster.self?.started;
    for (let tick = 0; cluster.self?.started === started; tick++) {
      if (tick % POLLS_PER_STATS === 0) cluster.addStats(await api.json('stats'));
      if (tick % POLLS_PER_REFRESH === 1) this.listener.refresh();
      await pause();
      if (signal.aborted) return;
      cluster.setSelf(await api.json('self'));
      this.#lastResponse = performance.now();
    }
  }

  /** @param {AbortSignal} signal */
  async #follow(signal) {
    let known = await this.#load(signal);
    const after = parseId(this.#lastId).process === known.process ? this.#lastId : '0&last=500';
    for await (const {id, event, data} of this.api.stream(`events?after=${after}`, {signal})) {
      if (event === 'state_changed') {  // It has no id and is not listed.
        this.listener.state(data.node);
        continue;
      }
      const {number} = parseId(id);
      if (event === 'reset' || number > known.number + 1) known = await this.#load(signal);
      if (event === 'reset') continue;
      this.cluster.apply(data, number <= known.number);
      known.number = Math.max(known.number, number);
      this.#lastId = id;
      this.#lastResponse = performance.now();
      this.listener.event(data);
    }
  }

  // Returns the id of the last event that every page reflects.
  /** @param {AbortSignal} signal */
  async #load(signal) {
    const {members, event} = await this.api.list('members', 'limit=1000', signal);
    this.cluster.setMembers(members);
    this.#lastResponse = performance.now();
    this.listener.changed();
    return parseId(event);
  }
}
