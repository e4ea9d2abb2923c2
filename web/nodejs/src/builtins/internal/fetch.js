// @ts-check
// `fetch`, on top of the `http` module. Node.js's own implementation, undici, needs WebAssembly and raw sockets.

import { builtin, limit } from "../../core/index.js";
import { Headers } from "./fetch/headers.js";
import { Request, Response } from "./fetch/messages.js";

const REDIRECT_STATUSES = [301, 302, 303, 307, 308];
const REDIRECTS_MAX = 20;
const DEFAULT_HEADERS = {
  accept: "*/*",
  "accept-language": "*",
  "sec-fetch-mode": "cors",
  "user-agent": "node",
  "accept-encoding": "gzip, deflate",
};
const CONTENT_CODINGS = ["gzip", "x-gzip", "deflate", "br"];
/** How long undici keeps an idle connection. */
const IDLE_MS = 4000;

/** Unlike an `http.Agent`, undici frees a connection even if nobody reads the response. */
const agent = Object.assign(new (builtin("http").Agent)({ keepAlive: true }), { _idleMs: IDLE_MS, _buffersResponses: true });

/** @param {unknown} cause */
const fetchFailed = (cause) => new TypeError("fetch failed", { cause });

/**
 * @param {unknown} input
 * @param {Record<string, any>} [init]
 */
async function fetch(input, init) {
  const request = new Request(input, init);
  let url = request._location;
  let body = await request._consume();

  for (let redirects = 0; redirects <= REDIRECTS_MAX; redirects++) {
    const message = await send(url, request, body);
    const { statusCode: status, statusMessage: statusText, rawHeaders } = message;
    if (!REDIRECT_STATUSES.includes(status) || !message.headers.location || request.redirect === "manual") {
      const response = new Response(decodedBody(message), { status, statusText });
      for (let index = 0; index < rawHeaders.length; index += 2)
        response.headers.append(rawHeaders[index], rawHeaders[index + 1]);
      return Object.assign(response, { url: url.href.split("#")[0], redirected: redirects > 0, type: "basic" });
    }

    message.resume();
    if (request.redirect === "error") throw fetchFailed(new Error("unexpected redirect"));
    const target = new URL(message.headers.location, url);
    if (target.origin !== url.origin) request.headers.delete("authorization");
    url = target;
    if (status === 303 ? request.method !== "HEAD" : status < 303 && request.method === "POST") {
      request.method = "GET";
      request.headers.delete("content-type");
      request.headers.delete("content-length");
      body = Buffer.alloc(0);
    }
  }
  throw fetchFailed(new Error("redirect count exceeded"));
}

/**
 * Undoes the `Content-Encoding` of a response, unless it names an unknown coding.
 * @param {any} message
 */
function decodedBody(message) {
  /** @type {string[]} */
  const codings = message.headers["content-encoding"]?.toLowerCase().split(/\s*,\s*/) ?? [];
  const isEncoded = codings.length > 0 && codings.every((coding) => CONTENT_CODINGS.includes(coding));
  return isEncoded ? decode(message, codings.reverse()) : message;
}

/**
 * @param {any} message
 * @param {string[]} codings Outermost first.
 */
async function* decode(message, codings) {
  const zlib = builtin("zlib");
  let bytes = await builtin("stream/consumers").buffer(message);
  if (bytes.length === 0) return;

  for (const coding of codings) {
    if (coding === "br") throw limit("Brotli");
    // Some servers send Deflate without the zlib header, whose first byte names method 8.
    const inflate = (bytes[0] & 0x0f) === 8 ? zlib.inflateSync : zlib.inflateRawSync;
    try {
      bytes = coding === "deflate" ? inflate(bytes) : zlib.gunzipSync(bytes);
    } catch (cause) {
      throw new TypeError("terminated", { cause });
    }
  }
  yield bytes;
}

/**
 * @param {URL} url
 * @param {Request} request
 * @param {Buffer} body
 * @returns {Promise<any>}
 */
function send(url, { method, headers, signal }, body) {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    if (url.protocol !== "http:" && url.protocol !== "https:") throw fetchFailed(new Error("unknown scheme"));

    const options = { agent, method, headers: { ...DEFAULT_HEADERS, ...Object.fromEntries(headers) } };
    // Node.js always sends the URL's host.
    Reflect.deleteProperty(options.headers, "host");
    const outgoing = builtin(url.protocol.slice(0, -1)).request(url, options, resolve);
    outgoing.on("error", (/** @type {Error} */ error) => reject(signal?.aborted ? signal.reason : fetchFailed(error)));

    const abort = () => (outgoing.res ?? outgoing).destroy(signal?.reason);
    signal?.addEventListener("abort", abort);
    outgoing.on("close", () => signal?.removeEventListener("abort", abort));
    outgoing.end(body);
  });
}

export default { fetch, Headers, Request, Response };
