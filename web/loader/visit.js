// @ts-check
// Decides from the address which modules a visit needs.

/**
 * A wasm module's file. `bases` has the indexes of the modules in its dictionary, and `needs` those that are linked before it.
 * @typedef {{ name: string, bytes: number, bases: number[], needs?: number[] }} ModuleEntry
 */

/**
 * The modules that a visit needs until it's live, and those for its other stages and its handles.
 * @typedef {{ start: number[], later: number[] }} Visit
 */

/**
 * The modules of the page or the worker. A visit's key is `""` for the first screen, `command` for that screen and its
 * first command, `scene`, `scene/NAME`, `scene/NUMBER`, `lesson`, `lesson/NAME`, or `link` for anything else.
 * @typedef {{ modules: ModuleEntry[], visits: Record<string, Visit> }} Manifest
 */

/**
 * Returns the visit with this key, or else the closest more general one.
 * @param {Manifest} manifest
 * @param {string} key
 * @param {boolean} [startsLater] Whether it needs all of its modules from the start.
 * @returns {Visit}
 */
export function visitOf({ visits }, key, startsLater) {
  const visit = visits[key] ?? visits[key.split("/")[0]] ?? visits.link;
  return startsLater ? { start: [...visit.start, ...visit.later], later: [] } : visit;
}

/** @param {string} hash */
export const keyOfHash = (hash) => /^#((?:scene|lesson)\/[\w-]*)/.exec(hash)?.[1].toLowerCase() ?? "link";

/**
 * Returns the name of the file with the built-in scene or lesson that a URL fragment opens, if any.
 * @param {string} hash
 * @param {Record<string, string>} scenes The scenes' files, by the keys of their visits.
 * @param {Record<string, string>} hashes The hash of each lazily loaded file, by its name.
 */
export function fileOf(hash, scenes, hashes) {
  const name = /^#lesson\/([^/]+)/.exec(hash)?.[1] ?? scenes[keyOfHash(hash)];
  return Object.hasOwn(hashes, name) ? name : undefined;
}

/**
 * Returns the keys of an address's visit, and whether it starts after a scene's first stage.
 * @param {{ hash: string, search: string }} address
 * @param {boolean} isFirst Whether the first screen opens.
 */
export function planVisit({ hash, search }, isFirst) {
  if (isFirst) return { page: "", worker: "", startsLater: false };

  // The playground with a scene's cluster plays that scene first.
  if (hash.startsWith("#cluster/")) return { page: "link", worker: keyOfHash(hash.replace("cluster", "scene")), startsLater: true };

  const query = new URLSearchParams(search);
  const key = keyOfHash(query.has("lesson") ? `#lesson/${query.get("lesson")}` : hash);
  if (key.startsWith("scene/")) {
    const startsLater = query.has("bare") || hash.split("/").slice(2).some((number) => parseInt(number) > 1);
    return { page: key, worker: key, startsLater };
  }

  const isDiagramOnly = query.has("embed") && !["lesson", "terminal", "timeline"].some((name) => query.has(name));
  return { page: isDiagramOnly ? "scene" : key, worker: isDiagramOnly && !hash ? "" : key, startsLater: false };
}
