// Global types, read only by tsc.

/**
 * @typedef {import('./api.js').Api} Api
 * @typedef {import('./app.js').Page} Page
 * @typedef {import('./cluster.js').Cluster} Cluster
 * @typedef {import('./cluster.js').Entry} Entry
 * @typedef {'alive' | 'suspect' | 'dead' | 'left'} State
 * @typedef {{name: string, name_hex?: string, addr: string, state: State, leaving: boolean,
 *   tags?: Record<string, string>, meta?: string, meta_hex?: string, incarnation: number,
 *   since: ?number, by: ?string, accuser: ?string, confirmations: ?number, rtt_us: ?number,
 *   answered: ?number, lost: ?number, probes: ?number}} Member
 * @typedef {Member & {estimated_rtt_us: ?number, explanation: string,
 *   history: {t: number, kind: string, text: string}[]}} Detail
 * @typedef {{name: string, addr: string, version: string, body: string, health_score: number,
 *   blind: boolean, label: ?string, t: number, started: number, writable: boolean,
 *   encrypted: boolean, encryption: string, replicates_state?: boolean}} Self
 * @typedef {{t: number, stats: Record<string, number>}} Stats
 * @typedef {{name: string, node: string, address: string, port: ?number,
 *   health: string, tags: string[]}} Instance
 * @typedef {{kind: string, t: number, node?: string, member?: Member, by?: string,
 *   accuser?: string, other?: string, name?: string, from?: string, count?: number,
 *   previous?: ?string} & Partial<Instance>} ClusterEvent
 * @typedef {{keys: {id: string, members: number, primary: number, missing: string[]}[],
 *   nodes: number, silent: string[], errors: Record<string, string>}} Keys
 */
