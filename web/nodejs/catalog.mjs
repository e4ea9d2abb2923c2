// @ts-check
// What programs can require: the built-in modules and the npm packages. package.json pins the versions.
//
// To add a module or package:
// 1. For a package, run `npm install -E NAME` in this folder. List it in this file.
// 2. Add a program to tests/nodejs/programs/, and record it with Node.js 20: `node tests/nodejs/real-node.mjs NAME`.
// 3. Run `ORRERY_FULL=1 cargo test -p cluster --test it node_programs`.
//
// Changing a bundle changes simulated CPU time, and so the timing of saved runs.

/** Built-in modules that are implemented in src/builtins/NAME.js. */
export const OWN_BUILTINS = `
  assert async_hooks buffer cluster console crypto dns events fs http https net os perf_hooks process querystring readline
  stream stream/consumers stream/web timers/promises tty url util worker_threads zlib
  internal/abort internal/clone internal/fetch internal/hashes internal/locale internal/typescript internal/url
`
  .trim()
  .split(/\s+/);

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
 * @property {boolean} [isImitation] Whether `entry` replaces all of its versions, so that it isn't installed here.
 * @property {string[]} [subpaths] Other files of it that programs require.
 * @property {string[]} [builtins] Modules that it loads at its first use, and that are worth preloading with it.
 * @property {string[]} [omit] Imports that become placeholders, which report a limit if they're used.
 * @property {Record<string, string>} [replace] Imports that resolve to a file of ours, for this package only.
 * @property {string[]} [inline] Packages of the catalog of which it gets its own copy, because it uses their inner files.
 * @property {boolean} [isCommonWord] Whether its name in a program says too little to preload it.
 * @property {boolean} [readsClock] Whether it reads the clock or has side effects, and so must be initialized in each process,
 *   instead of once in the template.
 */

const MONGODB_AUTH = "./src/databases/mongodb-auth.js";
const MONGODB = {
  replace: {
    net: "./src/databases/mongodb.js",
    "./scram": MONGODB_AUTH,
    "./auth/scram": MONGODB_AUTH,
    "./cmap/auth/scram": MONGODB_AUTH,
  },
  inline: ["mongodb"],
  // Each process needs its own random part of an ObjectId.
  readsClock: true,
};
const MYSQL_AUTH = "./src/databases/mysql-auth.js";
const MYSQL_NET = "./src/databases/mysql.js";

const BCRYPT = { entry: "./src/replacements/bcrypt.cjs", isImitation: true };

/** The packages and scopes that only observe a program. src/core/observers.js makes them inert. */
export const OBSERVERS = `
  @google-cloud/profiler @google-cloud/trace-agent @instana/collector @newrelic @opentelemetry @pyroscope/nodejs @sentry
  applicationinsights dd-trace elastic-apm-node newrelic
`
  .trim()
  .split(/\s+/);

/** @type {Release[]} The releases of a package are listed oldest first. */
export const PACKAGES = [
  { name: "@fastify/cors" },
  { name: "@godaddy/terminus" },
  { name: "@koa/router" },
  { name: "@opentelemetry/api" },
  { name: "async", isCommonWord: true },
  { name: "axios", builtins: ["internal/url"], omit: ["https-proxy-agent"] },
  { name: "bcrypt", version: "6.0.0", ...BCRYPT },
  { name: "bcryptjs", version: "3.0.2", ...BCRYPT },
  { name: "bluebird" },
  { name: "body-parser", folder: "body-parser1" },
  { name: "body-parser" },
  { name: "chalk", readsClock: true },
  { name: "colors", subpaths: ["safe"], readsClock: true },
  { name: "compression" },
  { name: "config", isCommonWord: true, readsClock: true },
  { name: "connect-flash" },
  { name: "connect-redis" },
  { name: "connect-timeout" },
  { name: "cookie-parser" },
  { name: "cookie-session" },
  { name: "cors" },
  { name: "cross-fetch" },
  { name: "dayjs" },
  { name: "debug" },
  { name: "dotenv", subpaths: ["config"] },
  { name: "ejs" },
  { name: "envalid" },
  { name: "errorhandler", replace: { fs: "./src/replacements/errorhandler-files.cjs" } },
  { name: "express", folder: "express4" },
  { name: "express" },
  {
    name: "express-async-errors",
    replace: {
      "express/lib/router": "./src/replacements/express-router.cjs",
      "express/lib/router/layer": "./src/replacements/express-layer.cjs",
    },
    // It changes Express, which must wait until the program asks for that.
    readsClock: true,
  },
  { name: "express-async-handler" },
  { name: "express-ejs-layouts" },
  { name: "express-flash" },
  { name: "express-handlebars", folder: "express-handlebars5" },
  { name: "express-handlebars" },
  { name: "express-prom-bundle", readsClock: true },
  { name: "express-rate-limit" },
  { name: "express-session" },
  { name: "express-validator" },
  { name: "fastify", readsClock: true },
  { name: "fastify-plugin" },
  { name: "graphql" },
  { name: "handlebars" },
  { name: "hbs" },
  { name: "helmet" },
  { name: "http-errors" },
  { name: "http-proxy-middleware" },
  { name: "http-shutdown" },
  { name: "http-status-codes" },
  { name: "ioredis" },
  { name: "ip", isCommonWord: true },
  { name: "jade", omit: ["transformers", "uglify-js", "clean-css"] },
  { name: "joi" },
  { name: "js-yaml" },
  { name: "jsonwebtoken" },
  { name: "knex", readsClock: true, omit: ["pg-query-stream"] },
  { name: "koa", builtins: ["internal/fetch", "stream/web"] },
  { name: "koa-bodyparser" },
  { name: "koa-router", folder: "@koa/router" },
  { name: "lodash" },
  { name: "log4js", readsClock: true },
  { name: "marked" },
  { name: "memorystore" },
  { name: "method-override" },
  { name: "moment" },
  { name: "mongodb", folder: "mongodb3", ...MONGODB },
  { name: "mongodb", ...MONGODB },
  { name: "mongoose", folder: "mongoose5", ...MONGODB },
  { name: "mongoose", ...MONGODB },
  { name: "morgan" },
  { name: "ms", isCommonWord: true },
  { name: "multer" },
  { name: "mustache" },
  { name: "mustache-express" },
  { name: "mysql", replace: { net: MYSQL_NET, "../Auth": MYSQL_AUTH } },
  {
    name: "mysql2",
    subpaths: ["promise"],
    omit: ["aws-ssl-profiles"],
    replace: { net: MYSQL_NET, "../auth_41.js": MYSQL_AUTH, "../auth_41": MYSQL_AUTH },
  },
  { name: "nanoid" },
  { name: "node-cache" },
  { name: "node-cron" },
  { name: "node-fetch" },
  { name: "nunjucks", omit: ["chokidar"] },
  { name: "passport" },
  // Its own, newer jsonwebtoken needs key objects, which `crypto` lacks.
  { name: "passport-jwt", replace: { jsonwebtoken: "./node_modules/jsonwebtoken/index.js" } },
  { name: "passport-local" },
  { name: "pg", omit: ["pg-native"], replace: { net: "./src/databases/postgres.js" } },
  { name: "pg-promise" },
  { name: "pino", readsClock: true },
  { name: "pino-http", readsClock: true },
  { name: "prom-client", folder: "prom-client11", readsClock: true },
  { name: "prom-client", readsClock: true },
  { name: "pug" },
  { name: "qs" },
  { name: "redis", folder: "redis3" },
  { name: "redis", folder: "redis4", version: "4.7.1" },
  { name: "redis", folder: "@redis/client", entry: "./src/replacements/redis.cjs" },
  { name: "reflect-metadata" },
  { name: "request", omit: ["har-validator", "http-signature", "aws4", "aws-sign2", "psl"] },
  { name: "response-time" },
  { name: "sanitizer" },
  { name: "sequelize", omit: ["pg-hstore", "wkx"], replace: { "moment-timezone": "./src/replacements/moment-timezone.cjs" } },
  { name: "serve-favicon" },
  { name: "socket.io", replace: { fs: "./src/replacements/socket-io-files.cjs" } },
  { name: "stoppable" },
  { name: "superagent", omit: ["formidable"] },
  { name: "swagger-jsdoc", version: "6.2.8", entry: "./src/replacements/swagger-jsdoc.cjs", isImitation: true },
  { name: "swagger-ui-express", version: "5.0.1", entry: "./src/replacements/swagger-ui-express.cjs", isImitation: true },
  { name: "underscore" },
  { name: "uuid", folder: "uuid3", subpaths: ["v1", "v4"] },
  { name: "uuid" },
  { name: "validator" },
  { name: "wait-port", readsClock: true },
  { name: "winston", readsClock: true },
  { name: "yaml", isCommonWord: true },
  { name: "yamljs" },
  { name: "zod" },
];

/** @type {Record<string, string>} Dependencies of packages that resolve to a built-in module or a file of ours instead. */
export const REPLACEMENTS = {
  "abort-controller": "node:internal/abort",
  "graceful-fs": "node:fs",
  "iconv-lite": "./src/replacements/iconv-lite.js",
  "optional-require": "./src/replacements/optional-require.cjs",
  "safe-buffer": "node:buffer",
  "safer-buffer": "node:buffer",
  "side-channel": "./src/replacements/side-channel.cjs",
  tr46: "./src/replacements/tr46.js",
  "whatwg-url": "node:internal/url",
};
for (const metric of ["eventLoopLag", "gc", "heapSpacesSizeAndUsed", "processMaxFileDescriptors"]) {
  REPLACEMENTS[`./metrics/${metric}`] = "./src/replacements/absent-metric.cjs";
}
