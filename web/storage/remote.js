// @ts-check
// Sends every request to another host: for a file that opens by address, and for the worker. The browser loads a course's images itself, so for those
// this only keeps the consent. `web/src/operations/remote.rs` calls the exports.

/**
 * @typedef {object} Result
 * @property {string} state `done`, `ask` if the user must allow the host first, or a problem that `web-remote-error` describes.
 * @property {string} [host]
 * @property {string} [url] The file's URL, after any redirects.
 * @property {Uint8Array} [bytes] The file, which the worker decodes and classifies.
 * @property {number} [status] The HTTP status of a failed request.
 * @property {number} [seconds] The time to wait before another request, if the host has stated it.
 * @property {boolean} [isInterrupted] Whether the connection stalled or broke, as opposed to a possible refusal.
 */

/**
 * Reports that a request will be repeated. It's called every few seconds until then.
 * @typedef {(wait: { state: string, host: string, seconds: number }) => void} OnWait
 */

const BYTES_MAX = 3_000_000;
/** A saved run holds the files that its commands used, so it has the same limit as when it is dropped on the page. */
const RUN_BYTES_MAX = 256 * 1024 * 1024;
/** How long a request may receive nothing. A download that keeps arriving has no time limit. */
const STALL_MS_MAX = 20_000;
const INTERRUPTED_RETRIES_MAX = 2;
/** The shortest wait before each retry. Together they outlast a limit that counts requests per minute. */
const BACKOFF_SECONDS = [1, 2, 4, 8, 16, 32];
/** The most that one request waits in all, before jitter. For a longer limit, the user is told when to try again. */
const WAIT_SECONDS_MAX = 120;
/** A little less than the page shows a notice. */
const REPORT_INTERVAL_SECONDS = 5;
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
/** @type {Map<string, Promise<void>>} The waits before a retry, by host. */
const pauses = new Map();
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
function rawUrl({ href, hostname, pathname, search, hash }) {
  const file = /^(www\.)?github\.com$/.test(hostname) && /^(\/[^/]+\/[^/]+)\/(?:blob|raw)(\/.+)$/.exec(pathname);
  // The class link of a course that starts at a chapter has a query for the worker.
  const query = /\.(md|markdown)$/i.test(pathname) ? search : "";
  if (file) return new URL(`https://raw.githubusercontent.com${file[1]}${file[2]}${query}`);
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

/** Returns the page's Content-Security-Policy, which a site may have narrowed. */
const policy = () => document.querySelector('meta[http-equiv="Content-Security-Policy"]')?.getAttribute("content") ?? "";

/** A site turns other hosts off in the page's Content-Security-Policy, and the single HTML file always does. */
function isTurnedOff() {
  return "orreryInside" in globalThis || /connect-src 'self' *(;|$)/.test(policy());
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
 * Returns whether a course may load images from other hosts in this tab, after recording that the user just allowed it if `isAllowed`.
 * @param {string} course A key that stands for the course.
 * @param {boolean} isAllowed
 * @returns {Result}
 */
export function imageConsent(course, isAllowed) {
  // An image can be on any host, so a site that limits downloads to some hosts gets none.
  const allowsAnyHost = ["connect-src", "img-src"].every((directive) => new RegExp(`${directive} [^;]*https:( |;|$)`).test(policy()));
  if (isTurnedOff() || (policy() && !allowsAnyHost)) return { state: "off" };

  const wasAllowed = Boolean(session(`images ${course}`, isAllowed ? "allowed" : ""));
  return { state: isAllowed || wasAllowed ? "done" : "ask" };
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
 * @param {() => void} [onChunk]
 * @returns {Promise<Result>}
 */
async function readBody({ body }, bytesMax, onChunk) {
  const reader = body?.getReader();
  const chunks = [];
  let size = 0;
  let head = "";

  for (let chunk; (chunk = (await reader?.read())?.value); ) {
    onChunk?.();
    if (size < 1024) head += String.fromCharCode(...chunk.subarray(0, 1024));
    size += chunk.length;
    if (size > (bytesMax ?? (head.includes("orrery run --replay") ? RUN_BYTES_MAX : BYTES_MAX))) return { state: "large" };
    chunks.push(chunk);
  }

  if (!bytesMax && /^(\xef\xbb\xbf)?\s*<(!doctype|html)/i.test(head)) return { state: "html" };
  return { state: "done", bytes: new Uint8Array(await new Blob(chunks).arrayBuffer()) };
}

/**
 * Returns whether a URL is on one of GitHub's hosts, which all send a CORS header with a file and limit anonymous requests.
 * @param {URL} url
 */
const isGitHub = ({ host }) => GITHUB_HOSTS.includes(host) || host === "gist.githubusercontent.com";

/**
 * Describes an error response. A header is readable only if the host exposes it, as GitHub's API does.
 * @param {URL} url
 * @param {Response} response
 * @returns {Result}
 */
function describeError(url, { status, headers }) {
  // GitHub answers 404 for what isn't public.
  const isLimit = status === 429 || (status === 403 && isGitHub(url));
  const isHourlyLimit = isLimit && url.host === "api.github.com" && headers.get("x-ratelimit-remaining") === "0";
  const state = isHourlyLimit ? "limited" : isLimit ? "throttled" : "status";

  const now = Date.now() / 1000;
  const retryAfter = headers.get("retry-after") ?? "";
  const stated = /^\d+$/.test(retryAfter) ? Number(retryAfter) : Date.parse(retryAfter) / 1000 - now;
  const untilReset = isHourlyLimit ? Number(headers.get("x-ratelimit-reset")) - now : 0;

  // The computer's clock may be wrong, and the API's limit never lasts longer than an hour.
  const seconds = Math.ceil(Math.max(stated || 0, Math.min(untilReset || 0, 3600)));
  return seconds > 0 ? { state, status, seconds } : { state, status };
}

/**
 * Sends a request once.
 * @param {URL} url
 * @param {{ bytesMax?: number, cache: RequestCache, signal?: AbortSignal }} options
 * @returns {Promise<Result>}
 */
async function send(url, { bytesMax, cache, signal }) {
  const controller = new AbortController();
  const abort = () => controller.abort();
  signal?.addEventListener("abort", abort);

  let timer = setTimeout(abort, STALL_MS_MAX);
  let hasAnswered = false;
  const onProgress = () => {
    hasAnswered = true;
    clearTimeout(timer);
    timer = setTimeout(abort, STALL_MS_MAX);
  };

  let isBlocked = false;
  const blocked = (/** @type {SecurityPolicyViolationEvent} */ event) => (isBlocked ||= event.effectiveDirective === "connect-src");
  document.addEventListener("securitypolicyviolation", blocked);
  try {
    const response = await fetch(url, { credentials: "omit", referrerPolicy: "no-referrer", cache, signal: controller.signal });
    onProgress();
    const result = response.ok ? await readBody(response, bytesMax, onProgress) : describeError(url, response);
    if (result.state !== "done") abort();
    return { ...result, url: response.url || url.href };
  } catch {
    if (controller.signal.aborted) return { state: "slow", isInterrupted: true };
    // The browser reports a violation of the policy in a later task, and hides whether anything else was a CORS failure.
    await sleep(0.1);
    if (isBlocked) return { state: "off" };
    if (hasAnswered || url.origin === location.origin) return { state: "unanswered", isInterrupted: true };
    return { state: isGitHub(url) ? "unanswered" : "cors" };
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener("abort", abort);
    document.removeEventListener("securitypolicyviolation", blocked);
  }
}

/** @param {number} seconds */
const sleep = (seconds) => new Promise((resolve) => setTimeout(resolve, seconds * 1000));

/**
 * Returns whether the same request may succeed a little later.
 * @param {URL} url
 * @param {Result} result
 */
function isTemporary(url, { state, status = 0, seconds }) {
  // A refusal without a CORS header can't be told from a lost connection.
  if (state === "unanswered" || state === "slow") return navigator.onLine;
  if (state === "status") return status >= 502 && status <= 504 && (isGitHub(url) || url.origin === location.origin || seconds !== undefined);
  return state === "limited" || state === "throttled";
}

/**
 * Waits before a retry. The requests to one host share the wait, so that the user sees one countdown.
 * @param {Parameters<OnWait>[0]} wait
 * @param {OnWait} onWait
 */
async function pause({ state, host, seconds }, onWait) {
  const end = Date.now() + seconds * 1000;
  const countDown = async (/** @type {number} */ total) => {
    for (let left = total; left > 0; left -= REPORT_INTERVAL_SECONDS) {
      onWait({ state, host, seconds: Math.ceil(left) });
      await sleep(Math.min(left, REPORT_INTERVAL_SECONDS));
    }
  };

  while (pauses.has(host)) await pauses.get(host);
  const own = countDown((end - Date.now()) / 1000).finally(() => pauses.delete(host));
  pauses.set(host, own);
  await own;
}

/**
 * Sends a request, and repeats it while the host refuses it for a short time, or if the connection fails.
 * @param {URL} url
 * @param {OnWait} onWait
 * @param {{ bytesMax?: number, isImmutable?: boolean, signal?: AbortSignal }} options
 * @returns {Promise<Result>}
 */
async function request(url, onWait, { bytesMax, isImmutable = false, signal }) {
  // Even a request that only revalidates counts toward GitHub's rate limit, so any stored copy is preferred.
  // But the browser stores errors too, and only `reload` replaces them.
  const failedKey = `failed ${url.href}`;
  /** @type {RequestCache} */
  let cache = !isImmutable ? "no-cache" : session(failedKey) ? "reload" : "force-cache";
  let waitedSeconds = 0;
  let interruptions = 0;

  for (let retries = 0; ; retries++) {
    const result = await send(url, { bytesMax, cache, signal });
    if (signal?.aborted || !["status", "limited", "throttled", "unanswered", "cors", "slow"].includes(result.state)) return result;
    if (result.isInterrupted && ++interruptions > INTERRUPTED_RETRIES_MAX) return result;
    if (isImmutable) session(failedKey, "yes");

    const seconds = Math.max(result.seconds ?? 0, BACKOFF_SECONDS[retries] ?? Infinity);
    waitedSeconds += seconds;
    if (isTemporary(url, result) && waitedSeconds <= WAIT_SECONDS_MAX) {
      // The jitter keeps a class from retrying all at once.
      await pause({ state: result.state, host: url.host, seconds: seconds * (1 + Math.random() / 2) }, onWait);
    } else if (cache !== "force-cache") {
      return result;
    }

    if (signal?.aborted) return result;
    cache = "reload";
  }
}

/**
 * Downloads a file to open. Another host is contacted only if the user has just allowed that, or did so earlier in this tab.
 * For a folder, the result has no bytes.
 * @param {string} address
 * @param {boolean} isAllowed
 * @param {OnWait} onWait
 * @returns {Promise<Result>}
 */
export async function download(address, isAllowed, onWait) {
  const url = parse(address);
  if (!url) return { state: "address" };
  const { host, origin, href } = url;
  if (isGitHubPage(url) && !isFolder(url)) return { state: "raw", host };
  if (origin !== location.origin && isTurnedOff()) return { state: "off", host };
  if (!hasConsent(url, isAllowed)) return { state: "ask", host, url: href };

  cancel();
  if (isFolder(url)) return { state: "done", host, url: href };

  const { signal } = (pending = new AbortController());
  const result = { ...(await request(url, onWait, { signal })), host };
  if (!signal.aborted) lastDownload = result;
  return result;
}

/**
 * Downloads a file for the worker, and asks the user first if the host is new.
 * @param {string} address
 * @param {number} bytesMax
 * @param {boolean} isImmutable
 * @param {string[]} texts The texts for `ask`.
 * @param {OnWait} onWait
 * @returns {Promise<Result>}
 */
export async function fetchFile(address, bytesMax, isImmutable, texts, onWait) {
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

  return request(url, onWait, { bytesMax, isImmutable });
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
