// @ts-check
// A request that a server received, or a response that a client received.

import { Readable } from "node:stream";
import { fromWire } from "../../core/index.js";
import { uninitialized } from "./uninitialized.js";

/** Node.js keeps only the first of these headers. */
const SINGLE_HEADERS = new Set([
  "authorization",
  "content-length",
  "content-type",
  "etag",
  "host",
  "location",
  "referer",
  "server",
  "user-agent",
]);

/** @param {string[]} rawHeaders */
function parseHeaders(rawHeaders) {
  /** @type {Record<string, any>} */
  const headers = {};
  for (let index = 0; index < rawHeaders.length; index += 2) {
    const name = rawHeaders[index].toLowerCase();
    const value = rawHeaders[index + 1];
    if (name === "set-cookie") (headers[name] ??= []).push(value);
    else if (typeof headers[name] !== "string") headers[name] = value;
    else if (!SINGLE_HEADERS.has(name)) headers[name] += (name === "cookie" ? "; " : ", ") + value;
  }
  return headers;
}

export class IncomingMessage extends uninitialized(Readable) {
  /**
   * @param {import("./connection.js").Connection} socket
   * @param {Record<string, any>} event A `request` or `response` event.
   */
  constructor(socket, event = { headers: [] }) {
    super();
    this.socket = socket;
    this.method = event.method ?? null;
    this.url = event.url ?? "";
    this.rawHeaders = event.headers;
    this.headers = parseHeaders(event.headers);
    this.complete = event.type === "request";
    this._unreadBody = this.complete ? event : undefined;
  }

  // Most handlers never read the request, so the stream is initialized at its first use.
  get _readableState() {
    if (!this._streamState && this.rawHeaders) Reflect.apply(Readable, this, []);
    return this._streamState;
  }

  /** @param {any} state */
  set _readableState(state) {
    this._streamState = state;
  }

  get connection() {
    return this.socket;
  }

  _read() {
    if (!this._unreadBody) return;
    const body = fromWire(this._unreadBody);
    this._unreadBody = undefined;
    if (body.length > 0) this.push(body);
    this.push(null);
  }

  /**
   * @param {Error | null} error
   * @param {(error: Error | null) => void} done
   */
  _destroy(error, done) {
    if (!this.readableEnded) {
      this.aborted = true;
      this.emit("aborted");
      this.socket?.destroy(error ?? undefined);
    }
    done(this.listenerCount("error") > 0 ? error : null);
  }

  /**
   * @param {number} delay
   * @param {() => void} [callback]
   */
  setTimeout(delay, callback) {
    if (callback) this.on("timeout", callback);
    this.socket.setTimeout(delay, () => this.emit("timeout", this.socket));
    return this;
  }
}

Object.assign(IncomingMessage.prototype, {
  httpVersion: "1.1",
  httpVersionMajor: 1,
  httpVersionMinor: 1,
  aborted: false,
  upgrade: false,
  statusCode: null,
  statusMessage: null,
  trailers: {},
  rawTrailers: [],
});

/** @param {string} message */
export function resetError(message) {
  return Object.assign(new Error(message), { code: "ECONNRESET" });
}
