// This agent's services, with their maintenance reasons and the last output of their checks.
import {byId, el, fill, printable, say} from './dom.js';
import {bold, clock, exactTime, health} from './format.js';
import {Reloader} from './reloader.js';

/**
 * @typedef {?{reason: string, since: number}} Maintenance
 * @typedef {{name: string, health: string, output: string, t: ?number}} Check
 * @typedef {Instance & {maintenance: Maintenance, checks: Check[]}} Service
 */

/** @param {string} what @param {Maintenance} state */
const maintenance = (what, state) => state ? el('p', {title: exactTime(state.since)},
  `${what} since ${clock(state.since)}`, state.reason && say`: ${state.reason}`) : '';

/** @param {Check} check */
const result = (check) => el('div', {class: 'check'},
  say`${health(check.health)} ${check.name}, ${check.t ? clock(check.t) : 'not run yet'}`,
  el('pre', {}, check.output.trim().split(/\r?\n/).map(printable).join('\n')));

export class Checks {
  empty = true;

  /** @param {Page} page */
  constructor(page) {
    this.reloader = new Reloader(async () => {
      this.#draw(await page.api.json('checks'));
      page.draw();
      return 0;
    });
  }

  /** @param {{maintenance: Maintenance, services: Service[]}} local */
  #draw(local) {
    this.empty = !local.maintenance && !local.services.length;
    byId('no-checks').hidden = !this.empty;
    fill(byId('check-list'), ...local.maintenance
      ? [el('li', {class: 'suspect'}, maintenance('Host in maintenance', local.maintenance))] : [],
    ...local.services.map((service) => el('li', {},
      say`${bold(service.name)}${service.port ? `:${service.port}` : ''} ${health(service.health)}`,
      service.address ? say` at ${service.address}` : '',
      maintenance('In maintenance', service.maintenance), ...service.checks.map(result))));
  }
}
