// @ts-check
// Plays a visit whose messages reach the worker at seeded random moments, as they do on a busy device. Some of the worker's code runs only
// if a save comes before the page has chosen a diagram, or if a command ends a Pod that is answering a request.

import { randomStream } from "./random.js";

/** The pauses between two messages of the page. */
const PAUSES_MS = [0, 0, 1, 10, 50, 150, 400, 1_000];
/** The most saves between two commands. */
const SAVES_MAX = 4;

/**
 * Opens a cluster and enters commands, without waiting for either.
 * @param {import("./visitor.js").Visitor} visitor A visitor whose worker has no run yet.
 * @param {object | string} start A `protocol::Start`.
 * @param {string[]} lines
 * @param {number} seed
 */
export function visitWithRandomTiming(visitor, start, lines, seed) {
  const { worker } = visitor;
  const below = randomStream((seed + 1) * 7_919);
  const sendAndPause = (/** @type {object} */ command) => {
    worker.isPageBusy = below(2) === 0;
    worker.send(command);
    visitor.wait(PAUSES_MS[below(PAUSES_MS.length)]);
  };

  sendAndPause({ Boot: { start } });
  for (const [index, line] of lines.entries()) {
    sendAndPause({ Terminal: { Run: { id: index + 1, line } } });
    for (let saves = below(SAVES_MAX + 1); saves > 0; saves--) {
      sendAndPause({ Time: "Keep" });
      visitor.annotate();
    }
  }

  worker.isPageBusy = false;
  visitor.save();
}
