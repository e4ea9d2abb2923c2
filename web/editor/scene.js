// @ts-check
// Connects a scene file to its preview: reports the cursor, marks the mistakes that its check has found, and inserts clicked parts.
// See `web/src/page/scene_preview.rs`.
import { RangeSet, StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView, gutterLineClass } from "@codemirror/view";
import { blockBelow, Explanation, lineMarker, mistakes as typingMistakes } from "./mistakes.js";
import { offsetOf } from "./model.js";

/**
 * @typedef {import("./mistakes.js").Problem} Problem
 * @typedef {{position: number, problem: Problem}} Mark
 */

/** @type {import("@codemirror/state").StateEffectType<Problem[]>} */
const played = StateEffect.define();

/** The marks move with their lines until the next result, so that the text doesn't jump on every key. @type {StateField<Mark[]>} */
const marks = StateField.define({
  create: () => /** @type {Mark[]} */ ([]),
  update(previous, { changes, docChanged, effects, newDoc }) {
    for (const effect of effects) {
      if (effect.is(played)) return effect.value.map((problem) => ({ position: offsetOf(newDoc, problem.line, problem.column), problem }));
    }
    if (!docChanged) return previous;

    const remaining = previous.filter(({ position }) => changes.touchesRange(position, position + 1) !== "cover");
    return remaining.map(({ position, problem }) => ({ position: changes.mapPos(position, 1), problem }));
  },
});

export const sceneMarks = [
  marks,
  EditorView.decorations.compute([marks, typingMistakes], (state) => {
    const decorations = state.field(marks).flatMap(({ position, problem }) => {
      const line = state.doc.lineAt(position);
      // The check that every YAML file gets also finds the errors that keep a scene from playing.
      if (line.number === state.field(typingMistakes).shown?.line) return [];

      return [Decoration.line({ class: "mistaken" }).range(line.from), blockBelow(state.doc, line, new Explanation(problem))];
    });
    return Decoration.set(decorations, true);
  }),
  gutterLineClass.compute([marks], (state) => {
    const markers = state.field(marks).map(({ position }) => lineMarker.range(state.doc.lineAt(position).from));
    return RangeSet.of(markers, true);
  }),
];

export class SceneLink {
  /** The file and the line that the page knows the cursor to be in. */
  reportedCursor = "";
  /** The mistakes that the page passed last, as JSON. */
  mistakes = "";

  /** @param {import("./editor.js").Editor} editor */
  constructor(editor) {
    this.editor = editor;
    /** The number of the last click whose part was inserted. */
    this.clickNumber = editor.state.clicked_part?.number;
  }

  /** Follows the page's state. */
  draw() {
    const { file, state, view } = this.editor;
    if (!file.is_scene) this.reportedCursor = "";
    this.reportCursor(false);

    const mistakes = file.is_scene ? state.scene_mistakes : [];
    const json = JSON.stringify(mistakes);
    if (mistakes && json !== this.mistakes) view.dispatch({ effects: played.of(mistakes) });
    this.mistakes = json;

    const click = state.clicked_part;
    // The page passes no click while another tab is in front, and the same one again afterward.
    if (click && click.number !== this.clickNumber) {
      this.clickNumber = click.number;
      void this.insert(click.part);
    }
  }

  /** @param {boolean} hasTextChanged */
  reportCursor(hasTextChanged) {
    const { file, link, state, view } = this.editor;
    const line = view.state.doc.lineAt(view.state.selection.main.head).number;
    const cursor = [state.run, file.path, line].join();
    if (!file.is_scene || (cursor === this.reportedCursor && !hasTextChanged)) return;

    this.reportedCursor = cursor;
    link.request(hasTextChanged ? { SceneEdited: line } : { SceneCursor: line });
  }

  /** @param {string} part */
  async insert(part) {
    const { ask, view } = this.editor;
    const { doc, selection, readOnly } = view.state;
    if (readOnly) return;

    // A selection of several lines can't be a part's words.
    const line = doc.lineAt(selection.main.head);
    const { from, to, head } = selection.main;
    const ends = from >= line.from && to <= line.to ? [from, to] : [head, head];
    const [start, end] = ends.map((position) => [...doc.sliceString(line.from, position)].length + 1);

    /** @type {{Line: {text: string, column: number}}} */
    const { Line: edited } = await ask({ InsertPart: { text: doc.toString(), line: line.number, columns: { start, end }, part } });
    if (view.state.doc !== doc) return;

    const changes = view.state.changes({ from: line.from, to: line.to, insert: edited.text });
    const anchor = offsetOf(changes.apply(doc), line.number, edited.column);
    view.dispatch({ changes, selection: { anchor }, scrollIntoView: true });
    view.focus();
  }
}
