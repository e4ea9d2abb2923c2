// @ts-check
// The `dns` module, which asks the simulated resolver.

import { readFileSync } from "node:fs";
import { isIP } from "node:net";
import { callbackify, promisify } from "node:util";
import { channels, invalidType, keepAlive, limit, nextTick, openChannel, systemError } from "../core/index.js";

/** @type {Record<string, string>} The function for each record type. */
const METHODS = {
  A: "resolve4",
  AAAA: "resolve6",
  SRV: "resolveSrv",
  TXT: "resolveTxt",
  CNAME: "resolveCname",
  NS: "resolveNs",
};

/**
 * @param {string} name
 * @param {string} kind
 * @param {string} syscall
 * @returns {Promise<any[]>}
 */
function query(name, kind, syscall) {
  if (typeof name !== "string") throw invalidType("name", "string", name);
  return new Promise((resolve, reject) => {
    const request = { op: "resolve", name, kind };
    keepAlive(request, true);
    const id = openChannel(request, (event) => {
      channels.delete(id);
      keepAlive(request, false);
      if (event.type === "error") reject(systemError(event.code, syscall, { hostname: name }));
      else resolve(event.records);
    });
  });
}

/** @param {string} name */
async function resolve(name, kind = "A") {
  if (!METHODS[kind]) throw limit(`DNS records of type ${kind}`);
  const records = await query(name, kind, `query${kind[0]}${kind.slice(1).toLowerCase()}`);
  return kind === "TXT" ? records.map((text) => [text]) : records;
}

/**
 * @param {string} name
 * @param {{all?: boolean}} [options]
 */
async function lookup(name, options) {
  const addresses = isIP(name) ? [name] : await query(name, "lookup", "getaddrinfo");
  const results = addresses.map((address) => ({ address, family: isIP(address) }));
  return options?.all ? results : results[0];
}

/**
 * @param {string} name
 * @param {any[]} args
 */
function lookupWithCallback(name, ...args) {
  const callback = args.pop();
  lookup(name, args[0]).then(
    (result) => nextTick(callback, null, ...(Array.isArray(result) ? [result] : [result.address, result.family])),
    (error) => nextTick(callback, error),
  );
}

/** @type {Record<string, (name: string) => Promise<unknown>>} */
const queries = { resolve, reverse: (address) => query(address, "PTR", "getHostByAddr") };
for (const [kind, method] of Object.entries(METHODS)) queries[method] = (name) => resolve(name, kind);

// These fail with a limit that names the record type.
for (const kind of ["Any", "Caa", "Mx", "Naptr", "Ptr", "Soa"]) {
  queries[`resolve${kind}`] = (name) => resolve(name, kind.toUpperCase());
}

const shared = {
  NODATA: "ENODATA",
  NOTFOUND: "ENOTFOUND",
  SERVFAIL: "ESERVFAIL",
  TIMEOUT: "ETIMEOUT",
  getServers: () =>
    [...readFileSync("/etc/resolv.conf", "utf8").matchAll(/^nameserver\s+(\S+)/gm)].map((match) => match[1]),
  // Lookups return only IPv4 addresses, so the order has no effect.
  setDefaultResultOrder() {},
};

export default {
  ...shared,
  ...Object.fromEntries(Object.entries(queries).map(([name, method]) => [name, callbackify(method)])),
  lookup: Object.assign(lookupWithCallback, { [promisify.custom]: lookup }),
  promises: { ...shared, ...queries, lookup },
};
