// @ts-check
// The `socket` of one HTTP exchange. It has addresses, a timeout and a lifetime, but carries no bytes.

import { EventEmitter } from "node:events";
import { call, channels, keepAlive, limit, nextTick } from "../../core/index.js";
import { ephemeralPort } from "../net/addresses.js";
import { uninitialized } from "./uninitialized.js";

export class Connection extends uninitialized(EventEmitter) {
  /**
   * @param {number} id Zero until a client has sent its request.
   * @param {(error?: Error) => void} onAbort
   */
  constructor(id, onAbort) {
    super();
    this._id = id;
    this._onAbort = onAbort;
    this.destroyed = false;
  }

  get readable() {
    return !this.destroyed;
  }
  get writable() {
    return !this.destroyed;
  }
  get remotePort() {
    return this._serverPort ?? ephemeralPort(this._id);
  }
  get remoteFamily() {
    return this.remoteAddress?.includes(":") ? "IPv6" : "IPv4";
  }
  address() {
    return { address: this.localAddress, family: this.remoteFamily, port: this.localPort };
  }

  /**
   * @param {number} delay
   * @param {() => void} [callback]
   */
  setTimeout(delay, callback) {
    clearTimeout(this._idleTimer);
    this._idleTimer = delay > 0 && !this.destroyed ? setTimeout(() => this.emit("timeout"), delay).unref() : undefined;
    if (callback) this.once("timeout", callback);
    return this;
  }

  /** Stops waiting for events, after the last byte or a failure. */
  _detach() {
    if (this._idleTimer) clearTimeout(this._idleTimer);
    keepAlive(this, false);
    return channels.delete(this._id);
  }

  /** Closes the connection of a complete exchange. */
  _close() {
    if (this.destroyed) return;
    this.destroyed = true;
    if (this._events) this.emit("close", false);
  }

  /** @param {Error} [error] */
  destroy(error) {
    if (this.destroyed) return this;
    this.destroyed = true;

    const wasOpen = this._detach();
    if (wasOpen) call({ op: "close", id: this._id });
    nextTick(() => {
      if (wasOpen || !this._id) this._onAbort(error);
      this.emit("close", Boolean(error));
    });
    return this;
  }

  end() {
    return this.destroy();
  }
  destroySoon() {
    this.destroy();
  }
  write() {
    throw limit("writing to the socket of an HTTP connection");
  }
  setNoDelay() {
    return this;
  }
  setKeepAlive() {
    return this;
  }

  ref() {
    keepAlive(this, channels.has(this._id));
    return this;
  }

  unref() {
    keepAlive(this, false);
    return this;
  }
}
