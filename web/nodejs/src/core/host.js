// @ts-check
// The boundary to the engine and to the simulated operating system, which exchange JSON with the guest.

/** @param {string} name A global of the engine, which programs shouldn't see. */
function take(name) {
  const value = Reflect.get(globalThis, name);
  Reflect.deleteProperty(globalThis, name);
  return value;
}

/** @type {(request: string) => string} */
const host = take("__host");
/** @type {(source: string, filename: string, isModule: boolean) => any} */
export const evaluate = take("__evaluate");
/** @type {(filename: string) => any} */
export const evaluateBundle = take("__bundle");
/** @type {(text: string) => ArrayBuffer} */
export const encodeUtf8 = take("__encode");
/** @type {(bytes: ArrayBufferLike) => string} */
const decode = take("__decode");

/** The simulated clock, with fractions of a millisecond. */
export const monotonicMs = performance.now.bind(performance);

const { parse, stringify } = JSON;

/** @typedef {Record<string, any>} Message An event, a host call or its result. */

/** @type {Message} The start event. Until it arrives, this describes the template that processes are copied from. */
export const startup = { cwd: "/", tty: [], version: "20.20.0" };

/**
 * Makes a synchronous host call. A failed call has a Node.js error code in `error`.
 * @param {Message} request
 * @returns {Message}
 */
export function call(request) {
  return parse(host(stringify(request)));
}

/** @param {Uint8Array} bytes */
export function decodeUtf8({ buffer, byteOffset, byteLength }) {
  return decode(byteLength === buffer.byteLength ? buffer : buffer.slice(byteOffset, byteOffset + byteLength));
}

/**
 * Adds a payload to a message: as text if it's valid UTF-8, and otherwise as Base64.
 * @param {Message} message
 * @param {any} payload A string or a Uint8Array.
 */
export function toWire(message, payload) {
  if (typeof payload === "string") {
    message.data = /** @type {any} */ (payload).toWellFormed();
    return message;
  }

  const text = decodeUtf8(payload);
  if (text.includes("\ufffd")) message.base64 = payload.toBase64();
  else message.data = text;
  return message;
}

/** @param {Message} message */
export function fromWire(message) {
  return message.base64 ? Buffer.from(message.base64, "base64") : Buffer.from(message.data ?? "");
}
