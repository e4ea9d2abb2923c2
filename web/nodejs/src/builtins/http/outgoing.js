// @ts-check
// The headers and the writable side that client requests and server responses share.

import { Stream } from "node:stream";
import { codedError, invalidType, limit, nextTick } from "../../core/index.js";
import { uninitialized } from "./uninitialized.js";

const TOKEN = /^[\w!#$%&'*+.^`|~-]+$/;
const FIELD_VALUE = /^[\t\x20-\x7e\x80-\xff]*$/;

/** @param {unknown} name */
export function validateHeaderName(name) {
  if (typeof name !== "string" || !TOKEN.test(name)) {
    throw codedError("ERR_INVALID_HTTP_TOKEN", `Header name must be a valid HTTP token ["${name}"]`, TypeError);
  }
}

/**
 * @param {string} name
 * @param {any} value
 */
export function validateHeaderValue(name, value) {
  if (value === undefined)
    throw codedError("ERR_HTTP_INVALID_HEADER_VALUE", `Invalid value "undefined" for header "${name}"`, TypeError);
  if (!FIELD_VALUE.test(value))
    throw codedError("ERR_INVALID_CHAR", `Invalid character in header content ["${name}"]`, TypeError);
}

/** @param {string} verb */
export function headersSentError(verb) {
  return codedError("ERR_HTTP_HEADERS_SENT", `Cannot ${verb} headers after they are sent to the client`);
}

/**
 * @param {unknown} chunk
 * @param {any} encoding
 */
function toPayload(chunk, encoding) {
  if (typeof chunk === "string")
    return typeof encoding === "string" && encoding !== "utf8"
      ? Buffer.from(chunk, /** @type {BufferEncoding} */ (encoding))
      : chunk;
  if (chunk instanceof Uint8Array) return chunk;
  throw invalidType("chunk", "string or an instance of Buffer or Uint8Array", chunk);
}

/** Subclasses provide `socket` and `_transmit(payload, isLast)`. */
export class OutgoingMessage extends uninitialized(Stream) {
  constructor() {
    super();
    /** @type {Record<string, [name: string, value: any]>} By lowercase name. */
    this._fields = Object.create(null);
    /** Whether the headers are final. Middleware reads this field of Node.js. */
    this._header = false;
    this.finished = false;
  }

  get headersSent() {
    return this._header;
  }
  get writableEnded() {
    return this.finished;
  }
  get writableFinished() {
    return this.finished;
  }
  get connection() {
    return this.socket;
  }
  get _headers() {
    return this.getHeaders();
  }

  /**
   * @param {string} name
   * @param {unknown} value
   */
  setHeader(name, value) {
    if (this._header) throw headersSentError("set");
    validateHeaderName(name);
    validateHeaderValue(name, value);
    this._fields[name.toLowerCase()] = [name, value];
    return this;
  }

  /**
   * @param {string} name
   * @param {unknown} value
   */
  appendHeader(name, value) {
    return this.setHeader(name, this.hasHeader(name) ? [this.getHeader(name), value].flat() : value);
  }

  /** @param {Iterable<[string, unknown]>} headers */
  setHeaders(headers) {
    for (const [name, value] of headers) this.setHeader(name, value);
    return this;
  }

  /** @param {any} headers An object, or a list of names and values. */
  _mergeHeaders(headers) {
    if (!Array.isArray(headers)) return void this.setHeaders(Object.entries(headers));
    const list = Array.isArray(headers[0]) ? headers.flat() : headers;
    for (let index = 0; index < list.length; index += 2) this.appendHeader(list[index], list[index + 1]);
  }

  /** @param {string} name */
  getHeader(name) {
    return this._fields[name.toLowerCase()]?.[1];
  }
  /** @param {string} name */
  hasHeader(name) {
    return name.toLowerCase() in this._fields;
  }
  getHeaderNames() {
    return Object.keys(this._fields);
  }
  getRawHeaderNames() {
    return Object.values(this._fields).map(([name]) => name);
  }

  getHeaders() {
    const headers = Object.create(null);
    for (const name in this._fields) headers[name] = this._fields[name][1];
    return headers;
  }

  /** @param {string} name */
  removeHeader(name) {
    if (this._header) throw headersSentError("remove");
    delete this._fields[name.toLowerCase()];
  }

  _rawHeaders() {
    const raw = [];
    for (const key in this._fields) {
      const field = this._fields[key];
      if (Array.isArray(field[1])) for (const value of field[1]) raw.push(field[0], String(value));
      else raw.push(field[0], String(field[1]));
    }
    return raw;
  }

  /**
   * @param {unknown} chunk
   * @param {any} [encoding]
   * @param {any} [callback]
   */
  write(chunk, encoding, callback = encoding) {
    const payload = toPayload(chunk, encoding);
    if (this.finished) return this._failWrite();

    this._transmit(payload, false);
    if (typeof callback === "function") nextTick(callback);
    return !this.destroyed;
  }

  /**
   * @param {any} [chunk]
   * @param {any} [encoding]
   * @param {any} [callback]
   */
  end(chunk, encoding, callback = encoding ?? chunk) {
    const payload = chunk && typeof chunk !== "function" ? toPayload(chunk, encoding) : "";
    if (this.finished) {
      if (payload) this._failWrite();
      return this;
    }

    if (typeof callback === "function") this.once("finish", callback);
    this._transmit(payload, true);
    this.finished = true;
    return this;
  }

  _failWrite() {
    const error = codedError("ERR_STREAM_WRITE_AFTER_END", "write after end");
    if (!this.destroyed) nextTick(() => this.emit("error", error));
    return false;
  }

  flushHeaders() {
    if (!this.finished) this._transmit("", false);
  }

  /** @param {Error} [error] */
  destroy(error) {
    this.destroyed = true;
    this.socket.destroy(error);
    return this;
  }

  _emitClose() {
    if (this.closed) return;
    this.destroyed = true;
    this.closed = true;
    if (this._events) this.emit("close");
  }

  /**
   * @param {number} delay
   * @param {() => void} [callback]
   */
  setTimeout(delay, callback) {
    if (callback) this.once("timeout", callback);
    this._onTimeout ??= () => this._timedOut();
    this.socket.off("timeout", this._onTimeout).setTimeout(delay, this._onTimeout);
    return this;
  }

  addTrailers() {
    throw limit("HTTP trailers");
  }
  cork() {}
  uncork() {}
}

Object.assign(OutgoingMessage.prototype, { writable: true, destroyed: false, closed: false });
