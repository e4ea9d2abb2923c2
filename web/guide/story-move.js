// @ts-check
// Decides what a story does when its reader scrolls. Stages are indexes, in the order of the text.

/**
 * @typedef {object} Position
 * @property {number} reached The furthest stage that the reader has opened.
 * @property {number} atLine The stage at the reading line.
 * @property {number} last The story's last stage.
 * @property {{ stage: number, isAbove: boolean }[]} goals The unfinished goals, and whether each has scrolled out of the top.
 */

/**
 * Returns the stage to open, the stage whose goal to do for the reader, or neither. It never leads back, because that would rewind the run.
 * @param {Position} position
 * @returns {{ open?: number, show?: number }}
 */
export function moveFor({ reached, atLine, last, goals }) {
  const skipped = goals.filter(({ isAbove }) => isAbove).map(({ stage }) => stage);
  const lastSkipped = skipped.at(-1) ?? -1;
  // The reader watches one goal being done. With more, the story catches up at full speed.
  if (skipped.length === 1 || lastSkipped === last) return { show: lastSkipped };

  // Opening a later stage would do a goal that the reader can still see.
  const limit = goals.find(({ isAbove }) => !isAbove)?.stage ?? last;
  const open = Math.max(Math.min(atLine, limit), lastSkipped + 1);
  return open > reached ? { open } : {};
}
