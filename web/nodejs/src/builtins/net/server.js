// @ts-check
// A listening TCP port, and the base class of HTTP servers.

import { EventEmitter } from "node:events";
import { call, codedError, keepAlive, nextTick, servers, systemError } from "../../core/index.js";
import { parseEndpoint } from "./addresses.js";
import { Socket } from "./socket.js";

export class Server extends EventEmitter {
  /** @type {{address: string, family: string, port: number} | null} */
  _address = null;
  /** @type {Set<{destroy(): unknown}>} */
  _sockets = new Set();
  /** @type {{http: boolean, cert?: string}} */
  _protocol = { http: false };
  _isReferenced = true;

  /**
   * @param {any} [options]
   * @param {any} [listener]
   */
  constructor(options, listener = options) {
    super();
    this.allowHalfOpen = Boolean(options?.allowHalfOpen);
    if (typeof listener === "function") this.on("connection", listener);
  }

  get listening() {
    return this._address !== null;
  }
  address() {
    return this._address;
  }

  /** @param {any[]} args */
  listen(...args) {
    if (this._address)
      throw codedError("ERR_SERVER_ALREADY_LISTEN", "Listen method has been called more than once without closing.");
    const { port, host, callback } = parseEndpoint(args);
    if (callback) this.once("listening", callback);

    const address = host === "localhost" ? "127.0.0.1" : (host ?? "::");
    const result = call({ op: "listen", port, host, ...this._protocol });
    if (result.error) {
      const error = systemError(result.error, "listen", { address, port });
      nextTick(() => this.emit("error", error));
      return this;
    }

    this._address = { address, family: address.includes(":") ? "IPv6" : "IPv4", port: result.port };
    servers.set(result.port, (event) => {
      // A server without a host has a dual-stack socket, which maps IPv4 addresses.
      if (address === "::") {
        event.remoteAddress = `::ffff:${event.remoteAddress}`;
        event.localAddress &&= `::ffff:${event.localAddress}`;
      }
      this._accept(event);
    });
    keepAlive(this, this._isReferenced);
    nextTick(() => this.listening && this.emit("listening"));
    return this;
  }

  /** @param {Record<string, any>} event */
  _accept(event) {
    const socket = new Socket({ allowHalfOpen: this.allowHalfOpen });
    socket._adopt(event);
    this._sockets.add(socket);
    socket.on("close", () => this._release(socket));
    this.emit("connection", socket);
  }

  /** @param {any} [socket] A connection that has ended. A closed server emits `close` after the last one. */
  _release(socket) {
    this._sockets.delete(socket);
    if (!this._address && this._sockets.size === 0) nextTick(() => this.emit("close"));
  }

  /** @param {(error?: Error) => void} [callback] */
  close(callback) {
    if (typeof callback === "function") {
      this.once(
        "close",
        this._address ? callback : () => callback(codedError("ERR_SERVER_NOT_RUNNING", "Server is not running.")),
      );
    }
    if (this._address) {
      call({ op: "unlisten", port: this._address.port });
      servers.delete(this._address.port);
      this._address = null;
      keepAlive(this, false);
    }
    this._release();
    return this;
  }

  /** @param {(error: null, count: number) => void} callback */
  getConnections(callback) {
    nextTick(callback, null, this._sockets.size);
    return this;
  }

  ref() {
    this._isReferenced = true;
    keepAlive(this, this.listening);
    return this;
  }

  unref() {
    this._isReferenced = false;
    keepAlive(this, false);
    return this;
  }
}
