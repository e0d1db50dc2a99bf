// Reloads changed data, one request at a time.

const RETRY_MS = 5000;

export class Reloader {
  stale = false;
  #notBefore = 0;

  /** @param {() => Promise<number>} load returns the minimum pause before the next load, in ms */
  constructor(load) { this.load = load; }

  async run() {
    if (!this.stale || performance.now() < this.#notBefore) return;
    this.stale = false;
    this.#notBefore = Infinity;
    const pause = await this.load().catch(() => {
      this.stale = true;
      return RETRY_MS;
    });
    this.#notBefore = performance.now() + pause;
  }
}
