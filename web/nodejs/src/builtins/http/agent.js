// @ts-check
// `http.Agent`, and its pools of connections. The runtime knows a kept connection by the ID of its latest request.
//
// Known deviations:
// - An agent has no `sockets` or `freeSockets`, and never calls `createConnection`.
// - A server closes an idle connection only if it has announced that with `Keep-Alive`, and never while a request is on its way.

import { EventEmitter } from "node:events";
import { call, monotonicMs } from "../../core/index.js";

/** How long the global agents keep an idle connection. */
const GLOBAL_IDLE_MS = 5000;
const IDLE_CONNECTIONS_MAX = 256;

/** @type {WeakMap<object, Map<string, Pool>>} The pools of each agent, by destination. */
const pools = new WeakMap();

export class Agent extends EventEmitter {
  protocol = "http:";
  defaultPort = 80;

  /** @param {Record<string, any>} [options] */
  constructor(options = {}) {
    super();
    this.options = { ...options };
    this.keepAlive = Boolean(options.keepAlive);
    this.maxSockets = options.maxSockets || Infinity;
    this.maxFreeSockets = options.maxFreeSockets || IDLE_CONNECTIONS_MAX;
    this.scheduling = options.scheduling || "lifo";
    this._idleMs = options.timeout || Infinity;
  }

  destroy() {
    for (const pool of pools.get(this)?.values() ?? []) pool.closeIdle();
  }
}

/** @param {typeof Agent} Class */
export function globalAgent(Class) {
  return Object.assign(new Class({ keepAlive: true }), { _idleMs: GLOBAL_IDLE_MS });
}

/**
 * Returns an agent's pool for a destination.
 * @param {any} agent
 * @param {string} destination
 */
export function poolOf(agent, destination) {
  const ofAgent = pools.get(agent) ?? new Map();
  pools.set(agent, ofAgent);
  if (!ofAgent.has(destination)) ofAgent.set(destination, new Pool(agent));
  return /** @type {Pool} */ (ofAgent.get(destination));
}

/** The connections of one agent to one destination. */
class Pool {
  #agent;
  #activeCount = 0;
  /** @type {{id: number, closesAtMs: number}[]} Oldest first. */
  #idle = [];
  /** @type {((connection?: number) => void)[]} The requests that wait because of `maxSockets`. */
  #waiting = [];

  /** @param {any} agent */
  constructor(agent) {
    this.#agent = agent;
  }

  /** Whether a connection can outlast its request. With `maxSockets`, it's passed on to a waiting one. */
  get reuses() {
    return Boolean(this.#agent.keepAlive) || Number.isFinite(this.#agent.maxSockets);
  }

  /** @param {(connection?: number) => void} send Gets a kept connection, or nothing if it has to open one. */
  acquire(send) {
    if (this.#activeCount >= this.#agent.maxSockets) return void this.#waiting.push(send);
    this.#activeCount++;
    send(this.#takeIdle());
  }

  /**
   * Ends a request.
   * @param {number} id Zero if it wasn't sent.
   * @param {number} serverIdleMs How long the server keeps the connection. Zero if that can't be used again.
   */
  release(id, serverIdleMs) {
    const agent = this.#agent;
    const next = this.#waiting.shift();
    const hasRoom = agent.keepAlive && this.#idle.length < (agent.maxFreeSockets ?? IDLE_CONNECTIONS_MAX);
    const isKept = serverIdleMs > 0 && (next || hasRoom);
    if (id && this.reuses && !isKept) close(id);

    if (next) return next(isKept ? id : undefined);
    this.#activeCount--;
    if (isKept) this.#idle.push({ id, closesAtMs: monotonicMs() + Math.min(serverIdleMs, agent._idleMs ?? Infinity) });
  }

  closeIdle() {
    for (const { id } of this.#idle.splice(0)) close(id);
  }

  #takeIdle() {
    while (this.#idle.length > 0) {
      const [{ id, closesAtMs }] = this.#idle.splice(this.#agent.scheduling === "fifo" ? 0 : -1, 1);
      if (closesAtMs > monotonicMs()) return id;
      close(id);
    }
    return undefined;
  }
}

/** @param {number} id */
function close(id) {
  call({ op: "close", id });
}
