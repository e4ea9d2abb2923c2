// @ts-check
// HTTP servers and their responses. A plain request takes one event and one host call.

import {
  builtin,
  call,
  channels,
  codedError,
  keepAlive,
  limit,
  nextTick,
  systemError,
  toWire,
} from "../../core/index.js";
import { Connection } from "./connection.js";
import constants from "./constants.json" with { type: "json" };
import { IncomingMessage, resetError } from "./incoming.js";
import { headersSentError, OutgoingMessage } from "./outgoing.js";

/** @type {Record<number, string>} */
const STATUS_CODES = constants.STATUS_CODES;

export class Server extends builtin("net").Server {
  timeout = 0;
  keepAliveTimeout = 5000;
  headersTimeout = 60_000;
  requestTimeout = 300_000;
  /** @type {{http: boolean, cert?: string}} */
  _protocol = { http: true };

  /**
   * @param {any} [options]
   * @param {any} [listener]
   */
  constructor(options, listener = options) {
    super();
    if (typeof listener === "function") this.on("request", listener);
  }

  /** @param {Record<string, any>} event */
  _accept(event) {
    const socket = new Connection(event.id, () => {
      request.destroy(resetError("aborted"));
      response._emitClose();
      this._release(socket);
    });
    socket.server = this;
    socket.remoteAddress = event.remoteAddress;
    socket.localAddress = event.localAddress;
    socket.localPort = event.port;
    if (this._protocol.cert) socket.encrypted = true;

    // The only later event is that the client went away.
    channels.set(event.id, () => socket.destroy());
    keepAlive(socket, true);
    this._sockets.add(socket);

    const request = new IncomingMessage(socket, event);
    const response = new ServerResponse(request);
    if (this.timeout) response.setTimeout(this.timeout);
    if (this._events.connection) this.emit("connection", socket);
    if (this._events.upgrade && request.headers.upgrade) throw limit("HTTP upgrades, such as WebSocket");
    this.emit("request", request, response);
  }

  /**
   * @param {number} delay
   * @param {Function} [callback]
   */
  setTimeout(delay, callback) {
    this.timeout = delay;
    if (callback) this.on("timeout", callback);
    return this;
  }

  closeAllConnections() {
    for (const socket of this._sockets) socket.destroy();
  }

  // A connection ends with its response, so none is ever idle.
  closeIdleConnections() {}
}

export class ServerResponse extends OutgoingMessage {
  /** @param {IncomingMessage} request */
  constructor(request) {
    super();
    this.req = request;
    this.socket = request.socket;
    this.statusCode = 200;
    this._hasResponded = false;
  }

  /**
   * @param {number} statusCode
   * @param {any} [reason]
   * @param {any} [headers]
   */
  writeHead(statusCode, reason, headers) {
    if (this._header) throw headersSentError("write");
    const status = statusCode | 0;
    if (status < 100 || status > 999)
      throw codedError("ERR_HTTP_INVALID_STATUS_CODE", `Invalid status code: ${statusCode}`, RangeError);

    if (typeof reason === "string") this.statusMessage = reason;
    else headers ??= reason;
    if (headers) this._mergeHeaders(headers);

    this.statusMessage ||= STATUS_CODES[status] ?? "unknown";
    this.statusCode = status;
    this._status = status;
    this._header = true;
    return this;
  }

  _implicitHeader() {
    this.writeHead(this.statusCode);
  }

  /**
   * @param {string | Uint8Array} payload
   * @param {boolean} end
   */
  _transmit(payload, end) {
    const isWholeBody = end && !this._header;
    if (!this._header) this._implicitHeader();
    const { socket, _status: status } = this;
    if (socket.destroyed) return;

    const hasBody = status !== 204 && status !== 304 && this.req.method !== "HEAD";
    const message = toWire(
      { op: this._hasResponded ? "send" : "respond", id: socket._id, end },
      hasBody ? payload : "",
    );
    if (!this._hasResponded) {
      this._hasResponded = true;
      message.status = status;
      message.headers = this._responseHeaders();
      if (hasBody && !this._fields["content-length"] && !this._fields["transfer-encoding"]) {
        if (isWholeBody) message.headers.push("Content-Length", String(Buffer.byteLength(payload)));
        else message.headers.push("Transfer-Encoding", "chunked");
      }
    }

    const { error } = call(message);
    if (error) return void socket.destroy(systemError(error, "write"));
    if (!end) return void socket._idleTimer?.refresh();
    socket._detach();
    nextTick(() => this._finish());
  }

  _responseHeaders() {
    const headers = this._rawHeaders();
    if (this.sendDate && !this._fields.date) headers.push("Date", new Date().toUTCString());
    if (this._fields.connection) return headers;

    if (this.req.headers.connection === "close") headers.push("Connection", "close");
    else
      headers.push(
        "Connection",
        "keep-alive",
        "Keep-Alive",
        `timeout=${Math.floor(this.socket.server.keepAliveTimeout / 1000)}`,
      );
    return headers;
  }

  _finish() {
    if (this._events) this.emit("finish");
    // Draining the request gives its listeners their `end` and `close` events.
    if (this.req._streamState) this.req.resume();
    this._emitClose();
    this.socket._close();
    this.socket.server._release(this.socket);
  }

  _timedOut() {
    const { socket } = this;
    const handled = [this.emit("timeout", socket), socket.server.emit("timeout", socket)];
    if (!handled.includes(true)) socket.destroy();
  }

  writeContinue() {
    throw limit("informational HTTP responses");
  }
  writeEarlyHints() {
    this.writeContinue();
  }
}

Object.assign(ServerResponse.prototype, { sendDate: true, writeHeader: ServerResponse.prototype.writeHead });
