// Client for the agent's JSON API. URLs are relative, so that a proxy may add a path prefix.

/** @typedef {{method?: string, body?: object, signal?: AbortSignal}} Options */

const TIMEOUT_MS = 30000;
const BASE = location.origin + location.pathname;  // fetch() rejects user:password@

// TypeScript 4.8 has no type for AbortSignal.timeout().
/** @returns {AbortSignal} */
export const deadline = () => /** @type {any} */ (AbortSignal).timeout(TIMEOUT_MS);

export class Problem extends Error {
  /** @param {string} detail */
  constructor(detail, code = '') {
    super(detail);
    this.code = code;
  }
}

/** @param {unknown} error */
export const needsToken = (error) => error instanceof Problem && /^token_/.test(error.code);

/** @param {unknown} error */
export const describe = (error) =>
  error instanceof Problem ? error.message : 'the agent did not respond';

/** @param {string} name */
export function memberPath(name, list = 'members') {
  if (/^\.\.?$/.test(name)) throw new Problem('this name cannot be used in a URL');
  return `${list}/${encodeURIComponent(name)}`;
}

export class Api {
  token = '';

  /** @param {string} path @param {Options} options @returns {Promise<any>} */
  async json(path, options = {}) {
    const response = await this.#send(path, 'application/json', {signal: deadline(), ...options});
    return response.status === 204 ? null : response.json();
  }

  /**
   * Returns the first page of a list, with the items of all later pages appended.
   * @param {string} name @param {string} query @param {AbortSignal} signal
   */
  async list(name, query, signal) {
    const first = await this.json(`${name}?${query}`, {signal});
    for (let page = first; page.next;) {
      page = await this.json(`${name}?${query}&after=${encodeURIComponent(page.next)}`, {signal});
      first[name].push(...page[name]);
    }
    return first;
  }

  /**
   * Reads server-sent events. EventSource is not used because it cannot send the token.
   * @param {string} path @param {Options} options
   * @returns {AsyncGenerator<{id: string, event: string, data: any}>}
   */
  async *stream(path, options) {
    const {body} = await this.#send(path, 'text/event-stream', options);
    if (!body) return;
    const reader = body.getReader();
    const decoder = new TextDecoder();
    let rest = '';
    for (let chunk; !(chunk = await reader.read()).done;) {
      const blocks = (rest + decoder.decode(chunk.value, {stream: true})).split('\n\n');
      rest = blocks.pop() ?? '';
      for (const block of blocks) {
        const lines = block.split('\n');
        const [id, event, data] = ['id:', 'event:', 'data:'].map((field) =>
          lines.find((line) => line.startsWith(field))?.slice(field.length).trim() ?? '');
        if (data) yield {id, event, data: JSON.parse(data)};
      }
    }
  }

  /**
   * @param {string} path @param {string} accept @param {Options} options
   * @returns {Promise<Response>}
   */
  async #send(path, accept, {method = 'GET', body, signal}) {
    const {token} = this;
    // A proxy's login may need Authorization.
    const headers = new Headers({Accept: accept, 'X-Gossipod-Token': token});
    if (method !== 'GET') headers.set('Content-Type', 'application/json');
    const response = await fetch(new URL(`../v1/${path}`, BASE),
      {method, headers, signal, body: JSON.stringify(body), cache: 'no-store'});
    if (response.ok) return response;
    const problem = await response.json().catch(() => null);
    const error = new Problem(problem?.detail ?? `status ${response.status}`, problem?.code);
    if (needsToken(error) && token !== this.token) {
      return this.#send(path, accept, {method, body, signal});
    }
    throw error;
  }
}
