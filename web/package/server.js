// @ts-check
// What `orrery-playground serve` and `cargo xtask play` share: which requests they answer, and at which address.
import { once } from "node:events";
import { realpathSync, statSync } from "node:fs";
import { isIP } from "node:net";
import { networkInterfaces } from "node:os";
import { join, posix, sep } from "node:path";

/** @typedef {(request: import("node:http").IncomingMessage, response: import("node:http").ServerResponse) => void} Handler */
/** @typedef {NodeJS.Dict<{ address: string, internal: boolean }[]>} Interfaces */

export const LOOPBACK = "127.0.0.1";
export const ALL_ADDRESSES = "0.0.0.0";

/** The interfaces of containers, VMs and VPNs, which rarely lead to the room. */
const VIRTUAL_INTERFACE = /^(docker|podman|br-|bridge|cni|lx[cd]|veth|virbr|vbox|virtualbox|vm|u?tun|tap|wg|tailscale|zt)/i;

/**
 * Wraps a sirv handler, so that it gets only requests to read a file in `directory`.
 * @param {string} directory
 * @param {Handler} send
 * @returns {Handler}
 */
export function onlyFilesIn(directory, send) {
  return (request, response) => {
    if (request.method !== "GET" && request.method !== "HEAD") return response.writeHead(405, { Allow: "GET, HEAD" }).end();

    const path = findFile(directory, request.url ?? "");
    if (!path) return response.writeHead(404).end();

    // A folder's page has relative links, which need the slash.
    const [, name, query] = /([^/?]*)(\?.*)?$/.exec(request.url ?? "") ?? [];
    if (name && path.endsWith(`/${decodeURI(name)}/index.html`)) return response.writeHead(308, { Location: `./${name}/${query ?? ""}` }).end();

    request.url = encodeURI(path);
    // sirv throws on an invalid range, which would stop the server for everyone. The page asks only for whole files.
    delete request.headers.range;
    // sirv neither handles a read error nor closes the file of a canceled download.
    response.on("pipe", (file) => {
      file.on("error", () => response.destroy());
      response.on("close", () => file.destroy());
    });
    return send(request, response);
  };
}

/**
 * Returns the URL path of the file that `url` names, unless it's hidden or a symbolic link leads out of `directory`.
 * @param {string} directory
 * @param {string} url
 */
function findFile(directory, url) {
  try {
    const path = decodeURI(url.split("?")[0]);
    if (!path.startsWith("/") || /\/\.|[\\#]/.test(path)) return undefined;

    const root = realpathSync(directory) + sep;
    return [path, `${path}.html`, posix.join(path, "index.html")].find((candidate) => {
      const file = join(root, candidate);
      return statSync(file, { throwIfNoEntry: false })?.isFile() && realpathSync(file).startsWith(root);
    });
  } catch {
    // The path is malformed, or a build is replacing the directory.
    return undefined;
  }
}

/**
 * Starts listening. Resolves to the origin to open and the advice to print below it, or rejects with a message for the user.
 * @param {import("node:http").Server} server
 * @param {string} host The value of `--host`.
 * @param {string} port The value of `--port`.
 */
export async function listen(server, host, port) {
  if (!/^\d+$/.test(port) || Number(port) > 65535) throw new Error(`--port needs a number up to 65535, not "${port}".`);

  const address = host === "localhost" ? LOOPBACK : host;
  // Some sandboxes forbid listing the interfaces, and the default doesn't need them.
  const interfaces = address === LOOPBACK ? {} : networkInterfaces();
  checkHost(address, interfaces);

  await once(server.listen(Number(port), address), "listening").catch(({ code }) => {
    const option = code === "EADDRINUSE" || code === "EACCES" ? "--port" : "--host";
    throw new Error(`Can't listen on ${address}, port ${port} (${code}). Choose another value for ${option}.`);
  });
  server.on("error", ({ message }) => console.error(message));
  return announcement(/** @type {import("node:net").AddressInfo} */ (server.address()), interfaces);
}

/**
 * Throws unless `host` is one of this computer's IP addresses, or stands for all of them. A name would need a DNS query.
 * @param {string} host
 * @param {Interfaces} interfaces
 */
export function checkHost(host, interfaces) {
  const addresses = networkAddresses(interfaces).map(({ address }) => address);
  if (isIP(host) && (isLoopback(host) || isUnspecified(host) || addresses.includes(host.toLowerCase()))) return;

  const problem = isIP(host) ? `${host} isn't an address of this computer.` : `--host needs an IP address without a port, not "${host}".`;
  const choices = addresses.length > 0 ? `, or choose from ${addresses.join(", ")}` : "";
  throw new Error(`${problem} Use --host alone to serve on all addresses${choices}.`);
}

/**
 * Returns the origin to open for a listening socket, and what a lecturer needs to know about it.
 * @param {{ address: string, port: number }} socket
 * @param {Interfaces} interfaces
 */
export function announcement({ address: host, port }, interfaces) {
  const originOf = (/** @type {string} */ address) => `http://${isIP(address) === 6 ? `[${address}]` : address}:${port}`;
  if (isLoopback(host)) {
    return { origin: originOf(host), advice: "Only this computer can open it. To let a room scan the QR codes, use --host." };
  }

  const isServed = (/** @type {string} */ address) => address === host || host === "::" || (host === ALL_ADDRESSES && isIP(address) === 4);
  const [first, ...others] = networkAddresses(interfaces).filter(({ address }) => isServed(address));
  if (!first) {
    return { origin: originOf(LOOPBACK), advice: "This computer has no network address. Join the room's network, and start again." };
  }

  const lines = [
    "Open the lecture at that address, not at localhost: its QR codes hold the address in your browser.",
    "Anyone on the network can download the page's files, and nothing else.",
    ...others.map(({ name, address }) => `If the room's network is on ${name}, use ${originOf(address)}/ instead.`),
  ];
  return { origin: originOf(first.address), advice: lines.join("\n") };
}

/**
 * Lists the addresses that another device might open, the likeliest first.
 * @param {Interfaces} interfaces
 */
function networkAddresses(interfaces) {
  /** @param {{ name: string, address: string }} entry */
  const isUnlikely = ({ name, address }) => VIRTUAL_INTERFACE.test(name) || address.startsWith("169.254.");

  const entries = Object.entries(interfaces).flatMap(([name, addresses = []]) => addresses.map((entry) => ({ name, ...entry })));
  // Browsers can't open a link-local IPv6 address.
  const usable = entries.filter(({ address, internal }) => !internal && !address.startsWith("fe80:"));
  return usable.sort((left, right) => Number(isUnlikely(left)) - Number(isUnlikely(right)) || isIP(left.address) - isIP(right.address));
}

/** @param {string} address */
const isLoopback = (address) => address.startsWith("127.") || address === "::1";

/** @param {string} address */
const isUnspecified = (address) => address === ALL_ADDRESSES || address === "::";
