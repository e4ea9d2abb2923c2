// @ts-check
// Keeps a slow connection busy while a figure's scripts load, each of which has to wait for the previous one.

/** The file name of a module that every figure needs. The build fills it in, and leaves it empty if the page isn't split. */
const SCENE_MODULE = "SCENE_MODULE";

/**
 * Downloads that module into the browser's cache. It's one of the last that a figure requests, so it has arrived by then.
 * @param {URL} site
 */
export async function prefetchSceneModule(site) {
  if (!SCENE_MODULE) return;
  try {
    await (await fetch(new URL(SCENE_MODULE, site), { cache: "force-cache" })).blob();
  } catch {
    // The figure requests it again, and reports a failure.
  }
}
