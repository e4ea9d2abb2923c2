// @ts-check
// The `url` module: the legacy API from the `url` package, and the WHATWG classes on demand.

import { resolve } from "node:path";
import legacy from "npm:url";
import { builtin, codedError, defineLazy } from "../core/index.js";

const url = {
  ...legacy,

  /** @param {any} value */
  format: (value) => (value?.searchParams ? value.href : legacy.format(value)),

  /** @param {string | URL} location */
  fileURLToPath(location) {
    const path = /^file:\/\/(?:localhost)?(\/[^?#]*)/.exec(String(location))?.[1];
    if (!path) throw codedError("ERR_INVALID_URL_SCHEME", "The URL must be of scheme file", TypeError);
    return decodeURIComponent(path);
  },

  /** @param {string} path */
  pathToFileURL: (path) =>
    new URL(`file://${resolve(path).replace(/[%?#]/g, encodeURIComponent)}${/.\/$/.test(path) ? "/" : ""}`),

  /** @param {URL} location */
  urlToHttpOptions: ({ protocol, hostname, port, pathname, search, hash, href, username, password }) => ({
    protocol,
    hostname: hostname.replace(/^\[|\]$/g, ""),
    hash,
    search,
    pathname,
    path: pathname + search,
    href,
    ...(port && { port: Number(port) }),
    ...((username || password) && { auth: decodeURIComponent(`${username}:${password}`) }),
  }),
};
for (const name of ["URL", "URLSearchParams"]) defineLazy(url, name, () => builtin("internal/url")[name]);

export default url;
