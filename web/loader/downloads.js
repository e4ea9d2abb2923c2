// @ts-check
// Fetches the site's files and scripts, and repeats a download that fails.
import { isGone, isScriptGone, reportOutdated } from "./deployment.js";

/** How often a script or file is requested before its download counts as failed, and the pause in between, which doubles. */
const [ATTEMPTS, RETRY_MS, RETRY_MS_MAX] = [3, 500, 10_000];

/** @param {string} name */
export const here = (name) => new URL(name, import.meta.url);

/** Whether the page is embedded in an article. */
export const isFigure = new URLSearchParams(location.search).has("embed");

/** What `inside.js` provides in the single HTML file, which can't fetch anything. */
export const inside = /** @type {any} */ (globalThis).orreryInside;

/**
 * The number of failed imports of each script. Browsers remember a failed URL, so a retry needs another one.
 * @type {Record<string, number>}
 */
const failures = {};

/** The files that the server has refused. The browser may have cached that answer. */
const refused = new Set();

/**
 * @template T
 * @param {() => Promise<T>} attempt
 * @returns {Promise<T>}
 */
export async function retried(attempt, left = ATTEMPTS, pause = RETRY_MS) {
  try {
    return await attempt();
  } catch (/** @type {any} */ error) {
    // Waiting brings back no file that is gone.
    if (left === 1 || (left === Infinity && error.isGone)) throw error;
    await new Promise((resolve) => setTimeout(resolve, pause));
    return retried(attempt, left - 1, Math.min(2 * pause, RETRY_MS_MAX));
  }
}

/**
 * Imports a script. If that fails, the page shows a notice, and the next use tries again.
 * @param {string} name
 */
export function script(name) {
  const attempt = () =>
    import(here(failures[name] ? `${name}?retry=${failures[name]}` : name).href).catch((error) => {
      failures[name] = (failures[name] ?? 0) + 1;
      throw error;
    });
  return retried(attempt).catch(async (error) => {
    error.isGone = await isScriptGone(here(name));
    reportFailure(error);
    throw error;
  });
}

/** @param {{ isGone?: boolean }} error */
export function reportFailure(error) {
  if (error.isGone) reportOutdated();
  else dispatchEvent(new Event("orrery-download-failed"));
}

/**
 * Names have a content hash, so an article's figures use the browser's copy, whatever the server says about caching.
 * @param {string} name
 * @returns {Promise<Response>}
 */
export async function fetchedOnce(name) {
  const cache = refused.has(name) ? "reload" : isFigure ? "force-cache" : "default";
  const response = await (inside?.fetch ?? fetch)(here(name), { cache });
  if (response.ok) return response;

  refused.add(name);
  throw Object.assign(new Error(`${name} did not arrive: ${response.status}`), { isGone: isGone(response) });
}

/** @param {string} name */
export const fetched = (name) => retried(() => fetchedOnce(name));
