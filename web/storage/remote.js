// @ts-check
// Downloads a scenario, lesson, manifest or course from an address. `web/src/panel/remote.rs` shows the results.

/**
 * @typedef {object} Result
 * @property {string} state `done`, `ask` if the user must allow the host first, or a problem that `web-remote-error` describes.
 * @property {string} [host]
 * @property {string} [url] The file's URL, after any redirects.
 * @property {string} [text]
 * @property {number} [status] The HTTP status of a failed request.
 */

/** The same limit as for a file that is dropped on the page. */
const BYTES_MAX = 3_000_000;
const DURATION_MS_MAX = 20_000;
const LOOPBACK = ["localhost", "127.0.0.1"];
const COURSE = /^kind: *["']?Course\b/m;
/** The prefix of this site's entries in session storage. */
const PREFIX = `orrery:${new URL(".", location.href).pathname} `;

/** @type {AbortController | undefined} */
let pending;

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
function rawUrl({ href, hostname, pathname }) {
  const file = /^(www\.)?github\.com$/.test(hostname) && /^(\/[^/]+\/[^/]+)\/(?:blob|raw)(\/.+)$/.exec(pathname);
  if (file) return new URL(`https://raw.githubusercontent.com${file[1]}${file[2]}`);
  const gist = hostname === "gist.github.com" && /^(\/[^/]+\/[0-9a-f]+)(?:\/raw)?(\/.*)?$/.exec(pathname);
  if (gist) return new URL(`https://gist.githubusercontent.com${gist[1]}/raw${gist[2] ?? "/"}`);
  return new URL(href.split("#")[0]);
}

/** @param {string} address An absolute URL, which may be percent-encoded as a whole. */
function parse(address) {
  try {
    const url = new URL(/^https?%3A/i.test(address) ? decodeURIComponent(address) : address);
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
 * Reads a response as text, or returns `undefined` as soon as it exceeds the size limit.
 * @param {Response} response
 */
async function readText({ body }) {
  const [reader, decoder] = [body?.getReader(), new TextDecoder()];
  let [text, bytes] = ["", 0];
  for (let chunk; (chunk = (await reader?.read())?.value); ) {
    bytes += chunk.length;
    if (bytes > BYTES_MAX) return undefined;
    text += decoder.decode(chunk, { stream: true });
  }
  return text + decoder.decode();
}

/**
 * @param {URL} url
 * @param {AbortController} controller
 * @returns {Promise<Result>}
 */
async function request(url, controller) {
  const timer = setTimeout(() => controller.abort(), DURATION_MS_MAX);
  let isBlocked = false;
  const blocked = (/** @type {SecurityPolicyViolationEvent} */ event) => (isBlocked ||= event.effectiveDirective === "connect-src");
  document.addEventListener("securitypolicyviolation", blocked);
  try {
    const response = await fetch(url, { credentials: "omit", referrerPolicy: "no-referrer", cache: "no-cache", signal: controller.signal });
    const text = response.ok ? await readText(response) : undefined;
    if (text === undefined) {
      controller.abort();
      return response.ok ? { state: "large" } : { state: "status", status: response.status };
    }
    return /^\s*<(!doctype|html)/i.test(text) ? { state: "html" } : { state: "done", url: response.url || url.href, text };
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
 * Downloads a file. Another host is contacted only if the user has just allowed that, or did so earlier in this tab.
 * @param {string} address
 * @param {boolean} isAllowed
 * @returns {Promise<Result>}
 */
export async function download(address, isAllowed) {
  const url = parse(address);
  if (!url) return { state: "address" };
  const { host, origin, href } = url;
  if (origin !== location.origin) {
    if (isTurnedOff()) return { state: "off", host };
    if (!session(origin, isAllowed ? "allowed" : "") && !isAllowed) return { state: "ask", host, url: href };
  }
  cancel();
  const result = { ...(await request(url, (pending = new AbortController()))), host };
  if (COURSE.test(result.text ?? "")) session("course", JSON.stringify(result));
  return result;
}

/** Stops the download that is in progress. */
export const cancel = () => pending?.abort();

/**
 * Returns the course that this tab opened, or else the site's `course.yaml`, which by default holds only comments.
 * @returns {Promise<Result | undefined>}
 */
export async function course() {
  const opened = session("course");
  if (opened) return JSON.parse(opened);
  if (location.protocol === "file:" || "orreryInside" in globalThis) return undefined;
  const response = await fetch("course.yaml", { cache: "no-cache" });
  const text = await response.text();
  return COURSE.test(text) ? { state: "done", url: response.url, text } : undefined;
}
