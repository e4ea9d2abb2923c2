// @ts-check
// HTTP and HTTPS requests.

import {
  abortError,
  builtin,
  codedError,
  fromWire,
  keepAlive,
  limit,
  nextTick,
  openChannel,
  toWire,
} from "../../core/index.js";
import { connectionError, validPort } from "../net/addresses.js";
import { Agent, poolOf } from "./agent.js";
import { Connection } from "./connection.js";
import { IncomingMessage, resetError } from "./incoming.js";
import { OutgoingMessage } from "./outgoing.js";

const METHODS_WITHOUT_BODY = ["GET", "HEAD", "DELETE", "OPTIONS", "TRACE"];
/** A client closes an idle connection this long before the time that the server has announced. */
const KEEP_ALIVE_MARGIN_MS = 1000;

/** @param {{globalAgent: Agent}} module The module that gets these `request` and `get` functions. */
export function clientFunctions(module) {
  /** @param {any[]} args */
  function request(...args) {
    const callback = typeof args.at(-1) === "function" ? args.pop() : undefined;
    const target = typeof args[0] === "string" ? new URL(args[0]) : args[0];
    const options = target?.searchParams && !target.path ? builtin("url").urlToHttpOptions(target) : target;
    return new ClientRequest({ ...options, ...args[1] }, callback, module.globalAgent);
  }
  /** @param {any[]} args */
  const get = (...args) => request(...args).end();
  return { request, get };
}

/** @param {Record<string, any>} options */
function tlsFields({
  ca,
  cert,
  pfx,
  servername,
  rejectUnauthorized = process.env.NODE_TLS_REJECT_UNAUTHORIZED !== "0",
}) {
  if (cert || pfx) throw limit("TLS client certificates in Node.js");
  return { tls: true, ca: ca ? [ca].flat().join("\n") : undefined, insecure: !rejectUnauthorized, servername };
}

export class ClientRequest extends OutgoingMessage {
  /**
   * @param {Record<string, any>} options
   * @param {Function} [callback]
   * @param {Agent} defaultAgent
   */
  constructor(options, callback, defaultAgent = new Agent()) {
    super();
    const { protocol, defaultPort } = defaultAgent;
    if (options.socketPath) throw limit("Unix domain sockets");
    if (options.protocol && options.protocol !== protocol) {
      throw codedError(
        "ERR_INVALID_PROTOCOL",
        `Protocol "${options.protocol}" not supported. Expected "${protocol}"`,
        TypeError,
      );
    }

    this.agent = options.agent === false ? new Agent() : options.agent || defaultAgent;
    this.reusedSocket = false;
    this.protocol = protocol;
    this.method = (options.method || "GET").toUpperCase();
    this.host = options.hostname || options.host || "localhost";
    this.path = options.path || "/";
    if (/[^\x21-\xff]/.test(this.path))
      throw codedError("ERR_UNESCAPED_CHARACTERS", "Request path contains unescaped characters", TypeError);
    this._port = validPort(options.port || defaultPort);
    this._tls = protocol === "https:" ? tlsFields({ ...options, ...this.agent.options }) : undefined;
    /** @type {Uint8Array[]} */
    this._chunks = [];

    if (options.headers) this._mergeHeaders(options.headers);
    if (!this.hasHeader("host"))
      this.setHeader("Host", this._port === defaultPort ? this.host : `${this.host}:${this._port}`);
    if (options.auth && !this.hasHeader("authorization"))
      this.setHeader("Authorization", `Basic ${Buffer.from(options.auth).toString("base64")}`);

    this.socket = new Connection(0, (error) => this._fail(error));
    Object.assign(this.socket, {
      _serverPort: this._port,
      encrypted: this._tls?.tls,
      authorized: this._tls && !this._tls.insecure,
    });
    keepAlive(this.socket, true);
    nextTick(() => this.emit("socket", this.socket));

    if (callback) this.once("response", callback);
    const timeout = options.timeout ?? this.agent.options?.timeout;
    if (timeout) this.setTimeout(timeout);
    if (options.signal) {
      const abort = () => this.destroy(abortError(options.signal));
      if (options.signal.aborted) abort();
      options.signal.addEventListener("abort", abort);
      this.once("close", () => options.signal.removeEventListener("abort", abort));
    }
  }

  /**
   * @param {string | Uint8Array} payload
   * @param {boolean} end
   */
  _transmit(payload, end) {
    this._header = true;
    this._chunks.push(Buffer.from(payload));
    if (!end || this.socket.destroyed) return;

    const { host, method, path, _port: port } = this;
    const pool = poolOf(this.agent, `${host}:${port}:${this._tls ? JSON.stringify(this._tls) : ""}`);
    const body = Buffer.concat(this._chunks.splice(0));
    delete this._fields["transfer-encoding"];
    const headers = this._rawHeaders();
    if (!this.hasHeader("connection")) headers.push("Connection", pool.reuses ? "keep-alive" : "close");
    if (!this.hasHeader("content-length") && (body.length > 0 || !METHODS_WITHOUT_BODY.includes(method))) {
      headers.push("Content-Length", String(body.length));
    }

    pool.acquire((over) => {
      if (this.socket.destroyed) return pool.release(over ?? 0, over ? Infinity : 0);
      this._pool = pool;
      this.reusedSocket = over !== undefined;

      const message = toWire({ op: "fetch", host, port, method, path, headers, over, keep: pool.reuses, ...this._tls }, body);
      this.socket._id = openChannel(message, (event) => this._receive(event));
      nextTick(() => this.emit("finish"));
    });
  }

  /** @param {boolean} isComplete Whether the whole response has been read, which frees the connection for another request. */
  _release(isComplete) {
    const pool = this._pool;
    this._pool = undefined;
    pool?.release(this.socket._id, isComplete ? this._serverIdleMs() : 0);
  }

  _serverIdleMs() {
    const headers = this.res?.headers ?? {};
    if (/close/i.test(`${headers.connection} ${this.getHeader("connection")}`)) return 0;
    const seconds = /^timeout=(\d+)/.exec(headers["keep-alive"] ?? "")?.[1];
    return seconds ? Number(seconds) * 1000 - KEEP_ALIVE_MARGIN_MS : Infinity;
  }

  /** @param {Record<string, any>} event */
  _receive(event) {
    if (event.type === "error") {
      this.socket.destroy(event.code === "ECONNRESET" ? undefined : connectionError(event, this.host, this._port));
      return;
    }

    this.socket._idleTimer?.refresh();
    const response = this.res ?? this._startResponse(event);
    if (this.socket.destroyed) return;

    const data = fromWire(event);
    if (data.length > 0) response.push(data);
    if (event.end) {
      this.socket._detach();
      response.complete = true;
      response.push(null);
      if (this.agent._buffersResponses) this._release(true);
    }
  }

  /** @param {Record<string, any>} event */
  _startResponse(event) {
    const response = new IncomingMessage(this.socket, event);
    Object.assign(response, {
      req: this,
      statusCode: event.status,
      statusMessage: builtin("http").STATUS_CODES[event.status] ?? event.statusText,
    });
    response.once("close", () => {
      this._release(response.readableEnded);
      this._emitClose();
      this.socket._close();
    });

    this.res = response;
    if (!this.emit("response", response)) response.resume();
    return response;
  }

  /** @param {Error} [error] */
  _fail(error) {
    this._release(false);
    if (error || !this.res) this.emit("error", error ?? resetError("socket hang up"));
    this.res?.destroy(resetError("aborted"));
    this._emitClose();
  }

  _timedOut() {
    this.emit("timeout");
  }

  abort() {
    if (!this.aborted) nextTick(() => this.emit("abort"));
    this.aborted = true;
    this.destroy();
  }

  setNoDelay() {}
  setSocketKeepAlive() {}
}
