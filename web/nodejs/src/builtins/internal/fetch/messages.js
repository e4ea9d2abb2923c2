// @ts-check
// The Request and Response classes of the Fetch standard.

import { builtin, limit } from "../../../core/index.js";
import { Headers } from "./headers.js";

class Body {
  /** @type {any} An iterable of chunks, or null. It becomes a ReadableStream only if the program asks for one. */
  #source = null;
  bodyUsed = false;

  /**
   * @param {any} body
   * @param {unknown} headers
   */
  constructor(body, headers) {
    this.headers = new Headers(headers);
    if (body === undefined || body === null) return;

    if (body[Symbol.asyncIterator]) this.#source = body;
    else if (body instanceof ArrayBuffer) this.#source = [new Uint8Array(body)];
    else if (ArrayBuffer.isView(body)) this.#source = [new Uint8Array(body.buffer, body.byteOffset, body.byteLength)];
    else {
      this.#source = [Buffer.from(String(body))];
      const type = body instanceof URLSearchParams ? "application/x-www-form-urlencoded" : "text/plain";
      if (!this.headers.has("content-type")) this.headers.set("content-type", `${type};charset=UTF-8`);
    }
  }

  get body() {
    if (this.#source && !this.#source.getReader)
      this.#source = builtin("stream/web").ReadableStream.from(plainChunks(this.#source));
    return this.#source;
  }

  async _consume() {
    if (!this.#source) return Buffer.alloc(0);
    if (this.bodyUsed) throw new TypeError("Body is unusable: Body has already been read");
    this.bodyUsed = true;
    return /** @type {Buffer} */ (await builtin("stream/consumers").buffer(this.#source));
  }

  _cloneBody() {
    const [kept, copy] = this.body?.tee() ?? [null, null];
    this.#source = kept;
    return copy;
  }

  async text() {
    return new TextDecoder().decode(await this._consume());
  }
  async json() {
    return JSON.parse(await this.text());
  }
  async bytes() {
    return new Uint8Array(await this._consume());
  }
  async arrayBuffer() {
    return (await this.bytes()).buffer;
  }
  async blob() {
    throw limit("Blob");
  }
  async formData() {
    throw limit("FormData");
  }
}

/** @param {AsyncIterable<Buffer>} source Web streams have Uint8Arrays, whose `toString` doesn't decode them. */
async function* plainChunks(source) {
  for await (const chunk of source) yield new Uint8Array(chunk);
}

export class Request extends Body {
  /**
   * @param {any} input
   * @param {Record<string, any>} [init]
   */
  constructor(input, init = {}) {
    /** @type {Record<string, any>} */
    const base = input instanceof Request ? input : { url: input };
    const body = init.body ?? base.body;
    super(body, init.headers ?? base.headers);

    try {
      this._location = new URL(base.url);
    } catch (cause) {
      throw new TypeError(`Failed to parse URL from ${base.url}`, { cause });
    }
    this.method = String(init.method ?? base.method ?? "GET").toUpperCase();
    this.redirect = init.redirect ?? base.redirect ?? "follow";
    /** @type {AbortSignal | undefined} */
    this.signal = init.signal ?? base.signal;
    if (body && ["GET", "HEAD"].includes(this.method))
      throw new TypeError("Request with GET/HEAD method cannot have body.");
  }

  get url() {
    return this._location.href;
  }
  clone() {
    return new Request(this, { body: this._cloneBody() });
  }
}

export class Response extends Body {
  url = "";
  redirected = false;
  type = "default";

  /**
   * @param {unknown} value
   * @param {Record<string, any>} [init]
   */
  static json(value, init) {
    const response = new Response(Buffer.from(JSON.stringify(value)), init);
    if (!response.headers.has("content-type")) response.headers.set("content-type", "application/json");
    return response;
  }

  /**
   * @param {unknown} [body]
   * @param {Record<string, any>} [init]
   */
  constructor(body, { status = 200, statusText = "", headers } = {}) {
    super(body, headers);
    this.status = status;
    this.statusText = statusText;
  }

  get ok() {
    return this.status >= 200 && this.status < 300;
  }

  clone() {
    const { url, redirected, type } = this;
    return Object.assign(new Response(this._cloneBody(), this), { url, redirected, type });
  }
}
