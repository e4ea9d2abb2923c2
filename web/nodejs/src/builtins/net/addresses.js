// @ts-check
// Validates addresses and ports, and describes failures to reach them.

import { inspect } from "node:util";
import { codedError, limit, systemError } from "../../core/index.js";

/** @param {string} text */
export const isIPv4 = (text) => /^((25[0-5]|(2[0-4]|1\d|[1-9])?\d)\.){4}$/.test(`${text}.`);

/** @param {string} text */
export function isIPv6(text) {
  const halves = String(text)
    .replace(/%.+$/, "")
    .replace(/[\d.]{7,}$/, (tail) => (isIPv4(tail) ? "0:0" : tail))
    .split("::");
  const groups = halves.flatMap((half) => (half ? half.split(":") : []));
  const hasValidLength = halves.length === 1 ? groups.length === 8 : halves.length === 2 && groups.length < 8;
  return hasValidLength && groups.every((group) => /^[\da-f]{1,4}$/i.test(group));
}

/** @param {string} text */
export const isIP = (text) => (isIPv4(text) ? 4 : isIPv6(text) ? 6 : 0);

/** @param {unknown} value */
export function validPort(value) {
  const port = Number(value);
  if (value !== "" && Number.isInteger(port) && port >= 0 && port < 65536) return port;
  throw codedError(
    "ERR_SOCKET_BAD_PORT",
    `options.port should be >= 0 and < 65536. Received type ${typeof value} (${inspect(value)}).`,
    RangeError,
  );
}

/**
 * Reads the arguments of `listen` and `connect`.
 * @param {any[]} args
 * @returns {{port: number, host?: string, callback?: () => void}}
 */
export function parseEndpoint(args) {
  const callback = typeof args.at(-1) === "function" ? args.pop() : undefined;
  const [first, second] = args;
  if (first?.path || (typeof first === "string" && Number.isNaN(Number(first)))) {
    throw limit(`Unix domain sockets (${inspect(first.path ?? first)} isn't a port number)`);
  }

  const { port, host } = typeof first === "object" && first !== null ? first : { port: first, host: second };
  return { port: validPort(port ?? 0), host: (typeof host === "string" && host) || undefined, callback };
}

/**
 * @param {Record<string, any>} event An `error` event.
 * @param {string} host
 * @param {number} port
 */
export function connectionError({ code, address }, host, port) {
  if (code === "ENOTFOUND" || code === "EAI_AGAIN") return systemError(code, "getaddrinfo", { hostname: host });
  if (code === "ECONNRESET") return systemError(code, "read");
  if (code === "EPROTO") return systemError(code, "write");
  return systemError(code, "connect", { address: address ?? host, port });
}

/** @param {number} id The ID of a connection. The runtime has no source ports, so this derives one. */
export const ephemeralPort = (id) => 32768 + (Math.abs(id) % 28232);
