// @ts-check
// Asks before each replacement, as nano and Vim's `:s///c` do.
import { Compartment } from "@codemirror/state";
import { Decoration, EditorView } from "@codemirror/view";

/** @typedef {{from: number, to: number, insert: string}} Replacement */

const matchSlot = new Compartment();
const matchMark = Decoration.mark({ class: "cm-searchMatch cm-searchMatch-selected" });

/** Lets {@link confirmEach} highlight the match that it asks about. */
export const confirmedMatch = matchSlot.of([]);

/**
 * Makes the replacements that the user confirms. The answers are yes, no, all, quit and last.
 * @param {import("./command-line.js").CommandLine} commandLine
 * @param {Replacement[]} replacements In the order to ask in.
 * @param {{label: string, choices: string, done: (count: number) => void}} question
 */
export function confirmEach(commandLine, replacements, { label, choices, done }) {
  const { view } = commandLine;
  let pending = replacements;
  let count = 0;

  function finish() {
    view.dispatch({ effects: matchSlot.reconfigure([]) });
    done(count);
  }

  /** @param {string} answer */
  function accept(answer) {
    const answered = pending.splice(0, answer === "a" ? pending.length : 1);
    if ("yal".includes(answer)) {
      const changes = view.state.changes(answered);
      view.dispatch({ changes, effects: matchSlot.reconfigure([]), userEvent: "input.replace" });
      pending = pending.map(({ from, to, insert }) => ({ from: changes.mapPos(from, 1), to: changes.mapPos(from, 1) + to - from, insert }));
      count += answered.length;
    }

    if ("ql".includes(answer)) finish();
    else askNext();
  }

  function askNext() {
    if (pending.length === 0) return finish();

    const [{ from, to }] = pending;
    const highlight = EditorView.decorations.of(Decoration.set(from < to ? matchMark.range(from, to) : []));
    view.dispatch({ selection: { anchor: from }, effects: matchSlot.reconfigure(highlight), scrollIntoView: true });
    commandLine.ask({ label, choices, accept, cancel: finish });
  }

  askNext();
}
