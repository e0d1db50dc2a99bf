// The agent's health and key check.
import {describe} from './api.js';
import {byId, el, fill, say} from './dom.js';
import {bold, clock, count, duration, props, few, sign} from './format.js';

const KEY_USES_MAX = 2 ** 31;
const SLOW = 'This host is short of CPU, is swapping or is losing packets. ' +
  'Its view of the cluster may be wrong.';

// Mirrors docs/operating.md.
/** @type {Record<string, string>} */
const ADVICE = {
  health_score: SLOW,
  late_turns: SLOW,
  probe_fallbacks: 'Packets are lost. With UDP, open its port in both directions.',
  refutations: 'Other members cannot reach this one. Check the network path to this host.',
  suspicions_degraded:
    'Members are declared dead with few confirmations. Check for a network partition or overload.',
};

/** @param {string} name */
function dropAdvice(name) {
  if (/label|unauthentic/.test(name)) return 'The sender has a different label or key.';
  if (/malformed|nesting|budget/.test(name)) return 'Invalid traffic from a non-member.';
  if (/unexpected/.test(name)) return 'Responses arrived after their timeout.';
  return 'Occasional drops are normal. If they continue, find the sender in the log.';
}

export class AgentPanel {
  /** @param {Page} page */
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
      : [el('li', {}, sign('alive'), 'Healthy: no stalls and no dropped packets.')]);
    const uses = stats.primary_key_seals;
    const share = `${count(uses)} of 2³¹ (${(100 * uses / KEY_USES_MAX).toFixed(1)}%)`;
    fill(byId('agent-props'), ...props({
      version: `${self.version} on ${self.body}`,
      uptime: duration(self.t - self.started),
      encryption: self.encryption,
      'encryptions with this key':
        self.encrypted ? share + (uses >= KEY_USES_MAX ? ': rotate the key' : '') : '',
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
    show(say`Querying all members…`);
    try {
      /** @type {Keys} */
      const answer = await token.authorized(() => api.json('keys'));
      const {keys, nodes, silent, errors} = cluster.keys = answer;
      const lines = keys.map(({id, members, primary, missing}) => el('span', {},
        say`Key ${bold(id)} is on ${count(members)} of ${count(nodes)}`,
        `, primary on ${count(primary)}.`,
        missing.length ? say` Missing on ${few(missing, bold, 20)}.` : ''));
      if (silent.length) lines.push(say`No response from ${few(silent, bold, 20)}.`);
      const failures = Object.entries(errors);
      if (failures.length) lines.push(few(failures, ([name, text]) => say`${bold(name)}: ${text}`));
      show(...lines, el('span', {class: 'muted'}, `Checked at ${clock(cluster.now())}.`));
      this.page.draw();
    } catch (error) {
      show(say`The check failed: ${describe(error)}.`);
    }
  }
}
