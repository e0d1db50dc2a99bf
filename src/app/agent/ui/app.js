// Connects the components of the status page and schedules rendering.
import {AgentPanel} from './agent.js';
import {Api} from './api.js';
import {Checks} from './checks.js';
import {Cluster} from './cluster.js';
import {byId} from './dom.js';
import {EventList} from './events.js';
import {Feed} from './feed.js';
import {MemberTable} from './members.js';
import {Reach} from './reach.js';
import {Services} from './services.js';
import {Summary} from './summary.js';
import {TokenDialog} from './token.js';
import {View} from './view.js';

const TICK_MS = 1000;
const DRAW_MS = 250;
const BUSY_EVENTS = 4;  // After this many in one render, further events wait for the next tick.

export class Page {
  #timer = 0;
  #drawn = 0;
  #undrawn = 0;
  #busy = false;

  constructor() {
    this.api = new Api();
    this.cluster = new Cluster();
    this.services = new Services(this);
    this.checks = new Checks(this);
    this.view = new View(this.cluster, () => {
      this.table.rewind();
      this.draw();
    });
    this.token = new TokenDialog(this.api, () => {
      if (this.feed.locked) this.feed.start();
      this.draw();
    });
    this.feed = new Feed(this.api, this.cluster, {
      changed: () => {
        this.services.reloader.stale = this.checks.reloader.stale = true;
        this.draw();
      },
      event: (event) => {
        this.events.add(event);
        // Isolation holds service events.
        const kinds = event.member ? /^(?!suspect|alive)/ : /^(service|reap)$/;
        this.services.reloader.stale ||= kinds.test(event.kind);
        const own = event.node === this.cluster.self?.name;
        this.checks.reloader.stale ||= own && /^(service|update)$/.test(event.kind);
        this.#drawSoon();
      },
      refused: () => {
        this.token.askAfterRefusal();
        this.api.token = '';
        this.draw();
      },
      refresh: () => this.#refresh(),
      state: (name) => {
        if (this.table.details?.name === name) this.table.details.reloader.stale = true;
      },
    });
    this.summary = new Summary(this);
    this.table = new MemberTable(this);
    this.events = new EventList(this);
    this.reach = new Reach(this);
    this.agent = new AgentPanel(this);
  }

  start() {
    addEventListener('keydown', (event) => this.#shortcut(event));
    document.addEventListener('visibilitychange', () => this.draw());
    this.feed.start();
    this.#drawIn(TICK_MS);
  }

  draw() {
    if (document.hidden) {
      document.title = 'gossipod';  // A status symbol would go stale.
      return;
    }
    this.#drawn = performance.now();
    this.#busy = this.#undrawn >= BUSY_EVENTS;
    this.#undrawn = 0;
    this.#drawIn(TICK_MS);
    document.body.classList.toggle('loaded', this.cluster.members.size > 0);
    document.body.classList.toggle('frozen', this.feed.frozen);
    // The table reads the layout, so it is drawn before anything changes the layout.
    for (const part of [this.table, this.summary, this.events, this.reach, this.agent]) part.draw();
    const {services, checks} = this;
    document.body.classList.toggle('services', services.instances.length > 0 || !checks.empty);
    if (!this.feed.frozen) [services, checks].forEach((s) => s.reloader.run());
  }

  #drawSoon() {
    if (this.#undrawn++ || this.#busy) return;
    this.#drawIn(this.#drawn + DRAW_MS - performance.now());
  }

  /** @param {number} ms */
  #drawIn(ms) {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.draw(), ms);
  }

  async #refresh() {
    this.table.details?.refresh();
    this.checks.reloader.stale = true;
    await this.feed.refreshProbeStats([...this.table.namesInView, ...this.reach.namesInView]);
    await this.reach.refresh();
  }

  /** @param {KeyboardEvent} event */
  #shortcut(event) {
    if (event.ctrlKey || event.metaKey || document.querySelector('dialog[open]')) return;
    if (event.key === '/' && !(event.target instanceof HTMLInputElement)) byId('filter').focus();
    else if (event.key !== 'Escape') return;
    else if (byId('events').contains(document.activeElement)) this.events.choose(null);
    else if (byId('services').contains(document.activeElement)) return;
    else this.table.escape();
    event.preventDefault();
  }
}

new Page().start();
