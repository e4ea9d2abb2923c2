// @ts-check
// Tells the page around a figure that Orrery's page is in the frame, and why it can't start. This is part of the start script,
// because any other file may be the one that is missing. `web/embed/frame.js` takes over once the cluster has opened.
import { here, isFigure } from "./downloads.js";

/** @param {object} message */
const say = (message) => parent.postMessage({ orrery: 1, ...message }, "*");

if (isFigure && parent !== window) {
  const opening = new AbortController();
  const { signal } = opening;
  addEventListener("orrery-figure-opened", () => opening.abort());

  const reasons = {
    "orrery-download-failed": `Orrery couldn't be downloaded from ${here("./")}. Check your connection, and click to try again.`,
    "orrery-outdated": `A file that this figure needs is missing from ${here("./")}. Click to try again, or upload all of Orrery's files again.`,
  };
  for (const [event, refused] of Object.entries(reasons)) addEventListener(event, () => say({ refused }), { signal });
  say({ loading: true });
}
