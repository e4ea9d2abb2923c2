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
 * first command, `scene`, `scene/NAME`, `scene/NUMBER`, `scene/guide-NAME` for a story of the guide, `lesson`,
 * `lesson/NAME`, or `link` for anything else.
 * @typedef {{ modules: ModuleEntry[], visits: Record<string, Visit> }} Manifest
 */

/**
 * The end of the link of each of the guide's stories, by the story's name. A story opens as a scene of the user's does.
 * @typedef {Record<string, string>} Stories
 */

export const STORY_PREFIX = "scene/guide-";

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

/**
 * Returns the key of the visit that a URL fragment opens.
 * @param {string} hash
 * @param {Stories} [stories]
 */
export function keyOfHash(hash, stories) {
  const [mode, link] = hash.split("/");
  const story = mode === "#scene" && Object.entries(stories ?? {}).find(([, end]) => link?.endsWith(end));
  if (story) return STORY_PREFIX + story[0];
  return /^#((?:scene|lesson)\/[\w-]*)/.exec(hash)?.[1].toLowerCase() ?? "link";
}

/**
 * Returns the name of the file with the built-in scene or lesson that a URL fragment opens, if any.
 * @param {string} hash
 * @param {Record<string, string>} scenes The scenes' files, by the keys of their visits.
 * @param {Record<string, string>} hashes The hash of each lazily loaded file, by its name.
 * @param {Stories} [stories]
 */
export function fileOf(hash, scenes, hashes, stories) {
  const name = /^#lesson\/([^/]+)/.exec(hash)?.[1] ?? scenes[keyOfHash(hash, stories)];
  return Object.hasOwn(hashes, name) ? name : undefined;
}

/**
 * Returns the keys of an address's visit, and whether it starts after a scene's first stage.
 * @param {{ hash: string, search: string }} address
 * @param {boolean} isFirst Whether the first screen opens.
 * @param {Stories} [stories]
 */
export function planVisit({ hash, search }, isFirst, stories) {
  if (isFirst) return { page: "", worker: "", startsLater: false };

  // The playground with a scene's cluster plays that scene first.
  if (hash.startsWith("#cluster/")) return { page: "link", worker: keyOfHash(hash.replace("cluster", "scene"), stories), startsLater: true };

  const query = new URLSearchParams(search);
  const key = keyOfHash(query.has("lesson") ? `#lesson/${query.get("lesson")}` : hash, stories);
  if (key.startsWith("scene/")) {
    // The reader of a chapter can scroll to any stage while it loads, but a story waits at its first goal.
    const mayJump = query.has("bare") && !key.startsWith(STORY_PREFIX);
    const startsLater = mayJump || hash.split("/").slice(2).some((number) => parseInt(number) > 1);
    return { page: key, worker: key, startsLater };
  }

  const isDiagramOnly = query.has("embed") && !["lesson", "terminal", "timeline"].some((name) => query.has(name));
  return { page: isDiagramOnly ? "scene" : key, worker: isDiagramOnly && !hash ? "" : key, startsLater: false };
}
