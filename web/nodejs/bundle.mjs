// @ts-check
/** @returns {Promise<Map<string, string>>} The built files, by name. */
export async function bundles() {
  const core = `globalThis.__preload = globalThis.__dispatch = globalThis.__rejection = () => {};
globalThis.__settle = () => false;
globalThis.__resolveModule = (base, specifier) => specifier;
globalThis.__loadModule = (name) => { throw new Error("Cannot find module " + name); };`;
  return new Map([["core.js", core], ["packages.json", "{}"], ["licenses.txt", ""]]);
}
