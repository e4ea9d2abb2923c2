// @ts-check
// Notices that a file of this build is no longer on the site, as after a deployment, so that only a reload can help.
// `web/src/app/crash/outdated.rs` tells the user.

/** The statuses that say that a file doesn't exist. Any other failure may be temporary. */
const GONE_STATUSES = [404, 410];

/** @param {Response} response */
export const isGone = ({ status }) => GONE_STATUSES.includes(status);

export const reportOutdated = () => dispatchEvent(new Event("orrery-outdated"));

/**
 * Resolves to whether a script failed to load because it's gone. Neither `import` nor `Worker` tells the status.
 * The request also replaces a refusal in the browser's cache.
 * @param {URL} url
 */
export const isScriptGone = (url) => fetch(url, { cache: "reload" }).then(isGone, () => false);

/**
 * Handles the files that a worker finds to be gone. Call this before the page adds its own listeners.
 * @param {Worker} worker
 * @param {URL[]} scripts The scripts that the worker starts from.
 */
export function watchForGoneFiles(worker, scripts) {
  worker.addEventListener("message", (event) => {
    if (!event.data.gone) return;
    event.stopImmediatePropagation();
    reportOutdated();

    const { url, isRequired } = event.data.gone;
    if (!isRequired) return;
    worker.terminate();
    worker.dispatchEvent(new ErrorEvent("error", { message: `${url}: Not Found` }));
  });

  worker.addEventListener("error", async ({ message }) => {
    // Only a script that didn't load gives an error without a message.
    if (!message && (await Promise.all(scripts.map(isScriptGone))).includes(true)) reportOutdated();
  });
}

/** The URL fragment that opens a figure's run as it was after the last command. */
let figureFragment = "";

/**
 * Has a figure's worker serialize its run after each command. A figure has no storage, and a worker that lacks a file can't answer.
 * @param {Worker} worker
 */
export function rememberFigureRun(worker) {
  const post = worker.postMessage.bind(worker);
  worker.postMessage = (/** @type {any} */ command) => {
    post(command);
    if (command.Terminal?.Run || command.Apply || command.Fault) post({ Time: "Keep" });
  };

  worker.addEventListener("message", ({ data }) => {
    if (data.Ready) figureFragment = "";
    // A run that is too long for a link comes as a run file. Other branches follow a link on a second line.
    else if (data.Time?.Kept?.fragment.startsWith("#")) figureFragment = data.Time.Kept.fragment.split("\n")[0];
  });
}

/** Loads the site's current build with the same run. */
export function reloadWithRun() {
  if (figureFragment) history.replaceState(null, "", figureFragment);
  location.reload();
}
