// How the agent itself is doing, and who has which key.
import {describe} from './api.js';
import {byId, el, fill, say} from './dom.js';
import {bold, clock, count, duration, facts, few, sign} from './format.js';

const SEALS_MAX = 2 ** 31;
const SLOW = 'This machine has too little CPU, swaps, or loses packets. ' +
  'Doubt its view, not the others’.';

// As in docs/operating.md.
/** @type {Record<string, string>} */
const ADVICE = {
  health_score: SLOW,
  late_turns: SLOW,
  probe_fallbacks: 'UDP is blocked or lossy: open the port for UDP, both ways.',
  refutations: 'Others fail to reach this member: look at the network to this machine.',
  suspicions_degraded:
    'Members are declared dead though few agree: a split, or an overloaded cluster.',
};

/** @param {string} name */
function dropAdvice(name) {
  if (/label|unauthentic/.test(name)) return 'Label or keys differ, or a stranger tries.';
  if (/malformed|nesting|budget/.test(name)) return 'Not a member: nobody honest sends that.';
  if (/unexpected/.test(name)) return 'Answers came after their timeout.';
  return 'A few say nothing. If it grows steadily, the log has the sender.';
}

export class AgentPanel {
  /** @param {import('./app.js').Page} page */
  constructor(page) {
    this.page = page;
    byId('keys-check').onclick = () => this.#checkKeys();
    byId('tile-health').onclick = () => byId('agent').focus();
    byId('tile-keys').onclick = () => {
      byId('agent').focus();
      if (page.cluster.self?.encrypted) this.#checkKeys();
    };
  }

  draw() {
    const {self, stats} = this.page.cluster;
    if (!self || !('health_score' in stats)) return;
    const drops = Object.keys(stats).filter((name) => /^(stream_)?drop_/.test(name))
      .sort((a, b) => stats[b] - stats[a]).slice(0, 3);
    const symptoms = [...Object.keys(ADVICE), ...drops].filter((name) => stats[name])
      .map((name) => this.#symptom(name));
    fill(byId('symptoms'), ...symptoms.length ? symptoms
      : [el('li', {}, sign('alive'), 'Healthy, never late, nothing dropped.')]);
    const seals = stats.primary_key_seals;
    const share = `${count(seals)} of 2³¹ (${(100 * seals / SEALS_MAX).toFixed(1)}%)`;
    fill(byId('agent-facts'), ...facts({
      version: `${self.version} on ${self.body}`,
      'running for': duration(self.t - self.started),
      encryption: self.encrypted ? 'on' : 'off',
      'seals under the key':
        self.encrypted ? share + (seals >= SEALS_MAX ? ': change the key' : '') : '',
    }));
    byId('keys-check').hidden = !self.encrypted;
  }

  /** @param {string} name */
  #symptom(name) {
    const {cluster, cluster: {observed}} = this.page;
    const gauge = name === 'health_score';
    const growth = cluster.growth(name);
    const span = observed < 60 ? duration(observed) : 'minute';
    const rate = gauge || !observed ? '' : `, +${count(growth)} in the last ${span}`;
    return el('li', {}, sign(gauge || growth ? 'suspect' : 'left'),
      say`${bold(name)} ${count(cluster.stats[name])}${rate}`,
      el('p', {class: 'muted'}, ADVICE[name] ?? dropAdvice(name)));
  }

  async #checkKeys() {
    const {api, cluster, token} = this.page;
    /** @param {Node[]} lines */
    const show = (...lines) => fill(byId('keys'), ...lines.map((line) => el('li', {}, line)));
    show(say`Asking all members…`);
    try {
      /** @type {import('./api.js').Keys} */
      const answer = await token.authorized(() => api.json('keys'));
      const {keys, nodes, silent, errors} = cluster.keys = answer;
      const lines = keys.map(({id, members, primary, missing}) => el('span', {},
        say`Key ${bold(id)} is on ${count(members)} of ${count(nodes)}`,
        `, primary on ${count(primary)}.`,
        missing.length ? say` Missing on ${few(missing, bold, 20)}.` : ''));
      if (silent.length) lines.push(say`No answer from ${few(silent, bold, 20)}.`);
      const failures = Object.entries(errors);
      if (failures.length) lines.push(few(failures, ([name, text]) => say`${bold(name)}: ${text}`));
      show(...lines, el('span', {class: 'muted'}, `Asked at ${clock(cluster.now())}.`));
      this.page.draw();
    } catch (error) {
      show(say`The check failed: ${describe(error)}.`);
    }
  }
}
