// @ts-check
// A TCP connection.

import { Duplex } from "node:stream";
import {
  call,
  channels,
  codedError,
  fromWire,
  keepAlive,
  openChannel,
  startup,
  systemError,
  toWire,
} from "../../core/index.js";
import { connectionError, ephemeralPort, parseEndpoint } from "./addresses.js";

/** @typedef {(error?: Error | null) => void} Done */

export class Socket extends Duplex {
  connecting = false;
  bytesRead = 0;
  bytesWritten = 0;
  remoteFamily = "IPv4";
  localAddress = startup.ip;
  _id = 0;
  _isReferenced = true;
  /** @type {NodeJS.Timeout | undefined} */
  _idleTimer;

  /** @param {{allowHalfOpen?: boolean, timeout?: number, signal?: AbortSignal}} [options] */
  constructor({ allowHalfOpen = false, timeout, signal } = {}) {
    super({ allowHalfOpen, signal, emitClose: false });
    if (timeout) this.setTimeout(timeout);
  }

  get pending() {
    return !this._id || this.connecting;
  }

  get readyState() {
    if (this.connecting) return "opening";
    if (this.readable) return this.writable ? "open" : "readOnly";
    return this.writable ? "writeOnly" : "closed";
  }

  /** @param {any[]} args */
  connect(...args) {
    const { port, host = "localhost", callback } = parseEndpoint(args);
    if (callback) this.once("connect", callback);
    if (this.destroyed) /** @type {any} */ (this)._undestroy();

    this.connecting = true;
    this._id = openChannel({ op: "connect", host, port }, (event) => this._receive(event, host, port));
    this.localPort = ephemeralPort(this._id);
    keepAlive(this, this._isReferenced);
    return this;
  }

  /** @param {Record<string, any>} connection A connection that a server accepted. */
  _adopt({ id, port, remoteAddress }) {
    this._id = id;
    Object.assign(this, { remoteAddress, remotePort: ephemeralPort(id), localPort: port });
    channels.set(id, (event) => this._receive(event, remoteAddress, port));
    keepAlive(this, true);
  }

  /**
   * @param {Record<string, any>} event
   * @param {string} host
   * @param {number} port
   */
  _receive(event, host, port) {
    this._idleTimer?.refresh();
    if (event.type === "connected") {
      Object.assign(this, { connecting: false, remoteAddress: event.address, remotePort: port });
      this.emit("connect");
      this.emit("ready");
    } else if (event.type === "error") {
      this.destroy(connectionError(event, host, port));
    } else {
      const data = fromWire(event);
      this.bytesRead += data.length;
      if (data.length > 0) this.push(data);
      if (event.end || event.type === "aborted") {
        keepAlive(this, false);
        this.push(null);
        // The end is noticed even if the program never reads.
        this.read(0);
      }
    }
  }

  /**
   * @param {Record<string, unknown>} message
   * @param {Done} done
   */
  _send(message, done) {
    if (this.connecting) return void this.once("connect", () => this._send(message, done));
    if (!this._id) return done(codedError("ERR_SOCKET_CLOSED", "Socket is closed"));

    this._idleTimer?.refresh();
    const { error } = call({ op: "send", id: this._id, ...message });
    done(error && systemError(error, "write"));
  }

  _read() {}

  /**
   * @param {Buffer} chunk
   * @param {string} _encoding
   * @param {Done} done
   */
  _write(chunk, _encoding, done) {
    this.bytesWritten += chunk.length;
    this._send(toWire({ end: false }, chunk), done);
  }

  /** @param {Done} done */
  _final(done) {
    this._send({ end: true }, () => done());
  }

  /**
   * @param {Error | null} error
   * @param {Done} done
   */
  _destroy(error, done) {
    if (channels.delete(this._id)) call({ op: "close", id: this._id });
    this.connecting = false;
    clearTimeout(this._idleTimer);
    keepAlive(this, false);
    done(error);
    setImmediate(() => this.emit("close", Boolean(error)));
  }

  /**
   * @param {number} delay
   * @param {() => void} [callback]
   */
  setTimeout(delay, callback) {
    clearTimeout(this._idleTimer);
    this._idleTimer = delay > 0 ? setTimeout(() => this.emit("timeout"), delay).unref() : undefined;
    if (callback) this.once("timeout", callback);
    return this;
  }

  address() {
    return { address: this.localAddress, family: "IPv4", port: this.localPort };
  }
  setNoDelay() {
    return this;
  }
  setKeepAlive() {
    return this;
  }
  destroySoon() {
    this.end(() => this.destroy());
  }

  ref() {
    this._isReferenced = true;
    keepAlive(this, channels.has(this._id));
    return this;
  }

  unref() {
    this._isReferenced = false;
    keepAlive(this, false);
    return this;
  }
}
