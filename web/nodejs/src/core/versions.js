// @ts-check
// Adapts the Node.js 20 API to the version that an image states.
//
// What a later release added becomes a placeholder there. What the engine has and an earlier release lacks is removed.

import { builtin, defineLazy } from "./bundles.js";
import { addPlaceholders } from "./limits.js";

/** @type {[major: number, module: string, names: string][]} */
const NEWER_EXPORTS = [
  [22, "fs", "glob globSync"],
  [22, "fs/promises", "glob"],
  [22, "process", "execve finalization ref threadCpuUsage unref"],
];

/** @type {[major: number, owner: object, names: string][]} */
const NEWER_LANGUAGE_FEATURES = [
  [21, Object, "groupBy"],
  [21, Map, "groupBy"],
  [22, Array, "fromAsync"],
  [22, Promise, "withResolvers"],
  [22, Set.prototype, "union intersection difference symmetricDifference isSubsetOf isSupersetOf isDisjointFrom"],
  [23, Promise, "try"],
  [24, Error, "isError"],
  [24, RegExp, "escape"],
];

/** @param {string} version */
export function adaptToVersion(version) {
  const major = parseInt(version);
  for (const [since, module, names] of NEWER_EXPORTS) {
    if (major >= since) addPlaceholders(builtin(module), `${module}.`, names);
  }
  for (const [since, owner, names] of NEWER_LANGUAGE_FEATURES) {
    if (major < since) names.split(" ").forEach((name) => Reflect.deleteProperty(owner, name));
  }

  if (major < 19) {
    for (const module of ["http", "https"]) builtin(module).globalAgent.keepAlive = false;
  }

  // Libraries read this to tell where they run, so a placeholder would stop them.
  if (major >= 21) {
    defineLazy(globalThis, "navigator", () => ({
      userAgent: `Node.js/${major}`,
      platform: "linux",
      language: "en-US",
      languages: ["en-US"],
      get hardwareConcurrency() {
        return builtin("os").availableParallelism();
      },
    }));
  }
}
