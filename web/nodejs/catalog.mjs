// @ts-check
// What programs can require: the built-in modules and the npm packages. package.json pins the versions.

/** Built-in modules that are implemented in src/builtins/NAME.js. */
export const OWN_BUILTINS = `
  assert async_hooks buffer cluster console crypto dns events fs http https net os perf_hooks process querystring readline
  stream stream/consumers stream/web timers/promises tty url util worker_threads zlib
  internal/abort internal/clone internal/fetch internal/hashes internal/locale internal/url
`.trim().split(/\s+/);

/** Built-in modules that are a published package, unchanged. */
export const PUBLISHED_BUILTINS = {
  diagnostics_channel: "dc-browser",
  path: "path-browserify",
  punycode: "punycode/punycode.js",
  string_decoder: "string_decoder",
  "internal/deflate": "fflate/browser",
  "internal/package-exports": "resolve.exports",
  "internal/parse-args": "@pkgjs/parseargs",
};

/**
 * @typedef {object} Release
 * @property {string} name The name that programs require.
 * @property {string} [folder] Its name in package.json, if that differs.
 * @property {string} [version] Its version, if that differs from the folder's.
 * @property {string} [entry] A file of ours that adapts it.
 * @property {string[]} [subpaths] Other files of it that programs require.
 * @property {string[]} [builtins] Modules that it loads at its first use, and that are worth preloading with it.
 * @property {string[]} [omit] Imports that become placeholders, which report a limit if they're used.
 * @property {boolean} [readsClock] Whether it must be initialized in each process, instead of once in the template.
 */

/** @type {Release[]} The releases of a package are listed oldest first. */
export const PACKAGES = [
  { name: "@koa/router" },
  { name: "axios", builtins: ["internal/url"], omit: ["https-proxy-agent"] },
  { name: "body-parser", folder: "body-parser1" },
  { name: "body-parser" },
  { name: "compression" },
  { name: "cookie-parser" },
  { name: "cors" },
  { name: "debug" },
  { name: "dotenv", subpaths: ["config"] },
  { name: "ejs" },
  { name: "express", folder: "express4" },
  { name: "express" },
  { name: "express-handlebars", folder: "express-handlebars5" },
  { name: "express-handlebars" },
  { name: "express-session" },
  { name: "handlebars" },
  { name: "hbs" },
  { name: "helmet" },
  { name: "http-errors" },
  { name: "ioredis" },
  { name: "jade", omit: ["transformers", "uglify-js", "clean-css"] },
  { name: "js-yaml" },
  { name: "koa", builtins: ["internal/fetch", "stream/web"] },
  { name: "koa-router", folder: "@koa/router" },
  { name: "lodash" },
  { name: "method-override" },
  { name: "moment" },
  { name: "morgan" },
  { name: "node-fetch" },
  { name: "prom-client", folder: "prom-client11", readsClock: true },
  { name: "prom-client", readsClock: true },
  { name: "pug" },
  { name: "qs" },
  { name: "redis", folder: "redis3" },
  { name: "redis", folder: "redis4", version: "4.7.1" },
  { name: "redis", folder: "@redis/client", entry: "./src/replacements/redis.cjs" },
  { name: "request", omit: ["har-validator", "http-signature", "aws4", "aws-sign2", "psl"] },
  { name: "serve-favicon" },
  { name: "uuid", folder: "uuid3", subpaths: ["v1", "v4"] },
  { name: "uuid" },
];

/** @type {Record<string, string>} Dependencies of packages that resolve to a built-in module or a file of ours instead. */
export const REPLACEMENTS = {
  "abort-controller": "node:internal/abort",
  "graceful-fs": "node:fs",
  "iconv-lite": "./src/replacements/iconv-lite.js",
  "safe-buffer": "node:buffer",
  "safer-buffer": "node:buffer",
  "side-channel": "./src/replacements/side-channel.cjs",
  tr46: "./src/replacements/tr46.js",
  "whatwg-url": "node:internal/url",
};
for (const metric of ["eventLoopLag", "gc", "heapSpacesSizeAndUsed", "processMaxFileDescriptors"]) {
  REPLACEMENTS[`./metrics/${metric}`] = "./src/replacements/absent-metric.cjs";
}
