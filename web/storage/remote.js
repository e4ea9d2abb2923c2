// @ts-check
// Sends every request to another host: for a file that opens by address, and for the worker. `web/src/panel/remote.rs` calls the exports.

/**
 * @typedef {object} Result
 * @property {string} state `done`, `ask` if the user must allow the host first, or a problem that `web-remote-error` describes.
 * @property {string} [host]
 * @property {string} [url] The file's URL, after any redirects.
 * @property {Uint8Array} [bytes] The file, which the worker decodes and classifies.
 * @property {number} [status] The HTTP status of a failed request.
 */

const BYTES_MAX = 3_000_000;
/** A saved run holds the files that its commands used, so it has the same limit as when it is dropped on the page. */
const RUN_BYTES_MAX = 256 * 1024 * 1024;
const DURATION_MS_MAX = 20_000;
const LOOPBACK = ["localhost", "127.0.0.1"];
/** The hosts that serve a repository. One consent covers all of them. */
const GITHUB_HOSTS = ["github.com", "www.github.com", "codeload.github.com", "api.github.com", "raw.githubusercontent.com"];
/** The prefix of this site's entries in session storage. */
const PREFIX = `orrery:${new URL(".", location.href).pathname} `;

/** @type {AbortController | undefined} */
let pending;
/** @type {Result | undefined} */
let lastDownload;
/** @type {Map<string, Promise<boolean>>} The open questions for consent, by host. */
const questions = new Map();
/** @type {Set<string>} The origins that the user has allowed, in case session storage is disabled. */
const allowed = new Set();

/**
 * Reads an entry of session storage, after setting it to `value` if that is given. Disabled storage has no entries.
 * @param {string} name
 * @param {string} [value]
 */
function session(name, value) {
  try {
    if (value) sessionStorage.setItem(PREFIX + name, value);
    return sessionStorage.getItem(PREFIX + name);
  } catch {
    return null;
  }
}

/**
 * Returns the URL of the raw file that a GitHub file page or gist shows. Other URLs only lose their fragment.
 * @param {URL} url
 */
function rawUrl({ href, hostname, pathname, hash }) {
  const file = /^(www\.)?github\.com$/.test(hostname) && /^(\/[^/]+\/[^/]+)\/(?:blob|raw)(\/.+)$/.exec(pathname);
  if (file) return new URL(`https://raw.githubusercontent.com${file[1]}${file[2]}`);
  // A fragment such as `#file-a-b-yaml` doesn't say how the file's name is spelled.
  const gist = hostname === "gist.github.com" && !hash.startsWith("#file-") && /^(\/[^/]+\/[0-9a-f]+)(?:\/raw)?(\/.*)?$/.exec(pathname);
  if (gist) return new URL(`https://gist.githubusercontent.com${gist[1]}/raw${gist[2] ?? "/"}`);
  return new URL(href.split("#")[0]);
}

/** @param {string} address An absolute URL, which may be percent-encoded as a whole. */
function parse(address) {
  try {
    // A site names its own listing without knowing where it's hosted.
    const base = address.endsWith("orrery-files.json") ? location.href : undefined;
    const url = new URL(/^https?%3A/i.test(address) ? decodeURIComponent(address) : address, base);
    const isLocal = LOOPBACK.includes(url.hostname) && LOOPBACK.includes(location.hostname);
    const isAllowed = url.protocol === "https:" || (url.protocol === "http:" && (isLocal || url.origin === location.origin));
    return isAllowed && !url.username && !url.password ? rawUrl(url) : undefined;
  } catch {
    return undefined;
  }
}

/** A site turns other hosts off in the page's Content-Security-Policy, and the single HTML file always does. */
function isTurnedOff() {
  const policy = document.querySelector('meta[http-equiv="Content-Security-Policy"]')?.getAttribute("content") ?? "";
  return "orreryInside" in globalThis || /connect-src 'self' *(;|$)/.test(policy);
}

/**
 * Returns whether an address opens as a folder, whose requests the worker chooses.
 * @param {URL} url
 */
function isFolder({ hostname, pathname }) {
  const isRepository = /^(www\.)?github\.com$/.test(hostname) && /^\/[^/]+\/[^/]+(\/?$|\/(tree|commit)\/)/.test(pathname);
  return isRepository || hostname === "codeload.github.com" || /(\.(md|markdown|zip|tar|tgz|tar\.gz)|\/orrery-files\.json)$/i.test(pathname);
}

/**
 * Returns whether a URL is one of GitHub's pages or release assets, which have no CORS header.
 * @param {URL} url
 */
const isGitHubPage = ({ host }) => /^(www\.|gist\.)?github\.com$/.test(host);

/**
 * Returns whether the user has allowed a host in this tab, after recording that they just did if `isAllowed`.
 * @param {URL} url
 * @param {boolean} isAllowed
 */
function hasConsent({ origin, host }, isAllowed) {
  const key = GITHUB_HOSTS.includes(host) ? "https://github.com" : origin;
  if (isAllowed) allowed.add(key);
  return origin === location.origin || Boolean(session(key, isAllowed ? "allowed" : "")) || allowed.has(key);
}

/**
 * Asks whether to contact a host. The page's own dialogs may be open, or not exist yet.
 * @param {string} host
 * @param {string[]} texts The title, the explanation and the labels of the two buttons. `{host}` stands for the host.
 * @returns {Promise<boolean>}
 */
function ask(host, texts) {
  const [title = "", explanation, allow, refuse] = texts.map((text) => text.replaceAll("{host}", host));
  /** @type {(tag: string, properties: object) => HTMLElement} */
  const make = (tag, properties) => Object.assign(document.createElement(tag), properties);

  const form = make("form", { method: "dialog", className: "end" });
  form.append(make("button", { className: "button", textContent: refuse }), make("button", { className: "button primary", value: "allow", textContent: allow }));
  const dialog = Object.assign(document.createElement("dialog"), { className: "window", ariaLabel: title });
  dialog.append(make("h2", { textContent: title }), make("p", { textContent: explanation }), form);

  document.body.append(dialog);
  dialog.showModal();
  return new Promise((resolve) => {
    dialog.onclose = () => {
      dialog.remove();
      resolve(dialog.returnValue === "allow");
    };
  });
}

/**
 * Reads a response, and stops as soon as it exceeds the size limit.
 * @param {Response} response
 * @param {number} [bytesMax] Without it, the response must be a file that the page opens.
 * @returns {Promise<Result>}
 */
async function readBody({ body }, bytesMax) {
  const reader = body?.getReader();
  const chunks = [];
  let size = 0;
  let head = "";

  for (let chunk; (chunk = (await reader?.read())?.value); ) {
    if (size < 1024) head += String.fromCharCode(...chunk.subarray(0, 1024));
    size += chunk.length;
    if (size > (bytesMax ?? (head.includes("orrery run --replay") ? RUN_BYTES_MAX : BYTES_MAX))) return { state: "large" };
    chunks.push(chunk);
  }

  if (!bytesMax && /^(\xef\xbb\xbf)?\s*<(!doctype|html)/i.test(head)) return { state: "html" };
  return { state: "done", bytes: new Uint8Array(await new Blob(chunks).arrayBuffer()) };
}

/**
 * @param {URL} url
 * @param {AbortController} controller
 * @param {{ bytesMax?: number, cache?: RequestCache }} [options]
 * @returns {Promise<Result>}
 */
async function request(url, controller, { bytesMax, cache = "no-cache" } = {}) {
  const timer = setTimeout(() => controller.abort(), DURATION_MS_MAX);
  let isBlocked = false;
  const blocked = (/** @type {SecurityPolicyViolationEvent} */ event) => (isBlocked ||= event.effectiveDirective === "connect-src");
  document.addEventListener("securitypolicyviolation", blocked);
  try {
    const response = await fetch(url, { credentials: "omit", referrerPolicy: "no-referrer", cache, signal: controller.signal });
    const result = response.ok ? await readBody(response, bytesMax) : { state: "status", status: response.status };
    if (result.state !== "done") controller.abort();
    return { ...result, url: response.url || url.href };
  } catch {
    if (controller.signal.aborted) return { state: "slow" };
    // The browser reports a violation of the policy in a later task, and hides whether anything else was a CORS failure.
    await new Promise((resolve) => setTimeout(resolve, 100));
    return { state: isBlocked ? "off" : "cors" };
  } finally {
    clearTimeout(timer);
    document.removeEventListener("securitypolicyviolation", blocked);
    if (pending === controller) pending = undefined;
  }
}

/**
 * Downloads a file to open. Another host is contacted only if the user has just allowed that, or did so earlier in this tab.
 * For a folder, the result has no bytes.
 * @param {string} address
 * @param {boolean} isAllowed
 * @returns {Promise<Result>}
 */
export async function download(address, isAllowed) {
  const url = parse(address);
  if (!url) return { state: "address" };
  const { host, origin, href } = url;
  if (isGitHubPage(url) && !isFolder(url)) return { state: "raw", host };
  if (origin !== location.origin && isTurnedOff()) return { state: "off", host };
  if (!hasConsent(url, isAllowed)) return { state: "ask", host, url: href };

  cancel();
  if (isFolder(url)) return { state: "done", host, url: href };
  lastDownload = { ...(await request(url, (pending = new AbortController()))), host };
  return lastDownload;
}

/**
 * Downloads a file for the worker, and asks the user first if the host is new.
 * @param {string} address
 * @param {number} bytesMax
 * @param {boolean} isImmutable
 * @param {string[]} texts The texts for `ask`.
 * @returns {Promise<Result>}
 */
export async function fetchFile(address, bytesMax, isImmutable, texts) {
  const url = parse(address);
  if (!url) return { state: "address" };
  if (isGitHubPage(url)) return { state: "raw" };
  if (url.origin !== location.origin && isTurnedOff()) return { state: "off" };

  if (!hasConsent(url, false)) {
    const host = GITHUB_HOSTS.includes(url.host) ? "github.com" : url.host;
    const question = questions.get(host) ?? ask(host, texts).finally(() => questions.delete(host));
    questions.set(host, question);
    if (!hasConsent(url, await question)) return { state: "declined" };
  }

  // Even a request that only revalidates counts toward GitHub's rate limit.
  return request(url, new AbortController(), { bytesMax, cache: isImmutable ? "force-cache" : "no-cache" });
}

/** Keeps the last download as this tab's course. */
export function keepCourse() {
  if (lastDownload?.bytes) session("course", JSON.stringify({ ...lastDownload, bytes: [...lastDownload.bytes] }));
}

/** Stops the download that is in progress. */
export const cancel = () => pending?.abort();

/**
 * Returns the course that this tab opened, or else the site's `course.yaml`, which by default holds only comments.
 * @returns {Promise<Result | undefined>}
 */
export async function course() {
  lastDownload = undefined;
  const opened = JSON.parse(session("course") ?? "null");
  // Earlier releases stored the text.
  if (opened) return { ...opened, bytes: Uint8Array.from(opened.bytes ?? new TextEncoder().encode(opened.text)) };
  if (location.protocol === "file:" || "orreryInside" in globalThis) return undefined;

  const response = await fetch("course.yaml", { cache: "no-cache" });
  return response.ok ? { ...(await readBody(response)), url: response.url } : undefined;
}

/** Downloads this site's own files, for a SCORM package. Rejects if one is missing. */
export async function siteFiles() {
  /** @param {string} name */
  const get = async (name) => {
    const response = await fetch(name);
    if (!response.ok) throw new Error(`${name}: ${response.status}`);
    return response;
  };

  /** @type {string[]} */
  const names = await (await get("files.json")).json();
  return Promise.all(names.map(async (name) => ({ name, bytes: new Uint8Array(await (await get(name)).arrayBuffer()) })));
}
