// @ts-check
// The development and test server: serves a built page with sirv, by default on loopback.
//
// node serve.js DIR [--host ADDRESS] [--port N] [--prefix /PATH] [--csp POLICY] [--compressed DIR] [--live-reload]
//
// Prints the page's URL, advice for the user and an empty line. Then it runs until its standard input closes, so it never outlives its parent.
// With `--live-reload`, any input reloads the open pages.
// A request with the cookie `decompressed=1` gets the wasm modules decompressed, which spares each browser test that work.
import { readFileSync, readdirSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { parseArgs } from "node:util";
import sirv from "sirv";
import { ModuleDecoder } from "../loader/module-decoder.js";
import { LOOPBACK, listen, onlyFilesIn } from "../package/server.js";
import { LiveReload } from "./live-reload.js";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    host: { type: "string", default: LOOPBACK },
    port: { type: "string", default: "0" },
    prefix: { type: "string", default: "" },
    csp: { type: "string" },
    compressed: { type: "string" },
    "live-reload": { type: "boolean" },
  },
});
const { prefix = "", csp, compressed } = values;
const CONTENT_HASH = /[-_][0-9a-f]{16}[._][^/]*$/;

/**
 * @param {import("node:http").ServerResponse} response
 * @param {string} path The request path, without the prefix.
 */
function addHeaders(response, path) {
  response.setHeader("Cache-Control", CONTENT_HASH.test(path) ? "max-age=31536000, immutable" : "no-cache");
  response.setHeader("X-Content-Type-Options", "nosniff");
  response.setHeader("Referrer-Policy", "no-referrer");
  // Articles on other sites import the embed element from here.
  if (path.startsWith("/embed/")) response.setHeader("Access-Control-Allow-Origin", "*");
  if (csp) response.setHeader("Content-Security-Policy", csp);
}

// `dev` makes sirv look files up on every request, so a rebuild needs no restart.
const options = { dev: true, setHeaders: addHeaders };
const plain = sirv(positionals[0], options);
const precompressed = compressed && sirv(compressed, { ...options, brotli: true, gzip: true });
const liveReload = values["live-reload"] ? new LiveReload(positionals[0]) : undefined;

/**
 * The decompressed modules by path. A path has a content hash, so no entry gets stale.
 * @type {Map<string, Uint8Array>}
 */
const modules = new Map();
const moduleDecoder = new ModuleDecoder((url) => readFileSync(url));

/**
 * Returns the decompressed module at `path`, if there is one.
 * @param {string} path The request path, without the prefix.
 */
function decompressedModule(path) {
  const file = join(positionals[0], path);
  if (!/^\/[\w-]+\.bin$/.test(path)) return undefined;
  if (modules.has(path)) return modules.get(path);

  // These are the dictionaries that xtask's `split.rs` and `page_modules.rs` choose.
  const pageBases = path.startsWith("/web_playground-") ? /^web_bg-/ : /^web_(bg|scene)-/;
  const pattern = path.startsWith("/worker_") ? /^worker_bg-/ : pageBases;
  const bases = readdirSync(positionals[0]).filter((name) => pattern.test(name)).sort().map((name) => join(positionals[0], name));
  modules.set(path, moduleDecoder.decode({ url: file, bases }, readFileSync(file)));
  return modules.get(path);
}

const sendFile = onlyFilesIn(positionals[0], (request, response) => {
  const { url = "" } = request;
  const wasm = request.headers.cookie?.includes("decompressed=1") && decompressedModule(url);
  if (wasm) {
    addHeaders(response, url);
    response.end(wasm);
  } else if (precompressed) precompressed(request, response, () => plain(request, response));
  else plain(request, response);
});

const server = createServer((request, response) => {
  const { method, url = "" } = request;
  const [path] = url.split("?");
  if (path === prefix) return response.writeHead(308, { Location: `${prefix}/` }).end();
  if (!path.startsWith(`${prefix}/`)) return response.writeHead(404).end();

  request.url = url.slice(prefix.length);
  const liveFile = method === "GET" && liveReload?.file(path.slice(prefix.length));
  if (!liveFile) return sendFile(request, response);

  addHeaders(response, request.url);
  response.setHeader("Content-Type", liveFile.type).end(liveFile.text);
});

const { origin, advice } = await listen(server, values.host, values.port).catch(({ message }) => {
  console.error(message);
  process.exit(1);
});
console.log(`${origin}${prefix}/\n${advice}\n`);
process.stdin.on("end", () => process.exit()).on("data", () => liveReload?.reloadPages());
