// @ts-check
// Underlines mistakes while the user types, and explains one below its line after Apply or once the cursor has left it.
import { linter } from "@codemirror/lint";
import { RangeSet, StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView, gutterLineClass, GutterMarker, gutterWidgetClass, WidgetType } from "@codemirror/view";
import { make } from "./dom.js";
import { offsetOf } from "./model.js";

const CHECK_AFTER_MS = 250;
/** Errors that every unfinished manifest has. They're explained only after Apply. */
const UNFINISHED = /Required value|not set$|does not match template/;

/**
 * @typedef {{line: number, column: number, message: string, advice: string}} Problem
 * @typedef {{problems: Problem[], isApplied: boolean, hasLeft?: boolean, shown?: Problem}} Mistakes
 */

/** @type {import("@codemirror/state").StateEffectType<Problem[]>} */
const checked = StateEffect.define();
/** @type {import("@codemirror/state").StateEffectType<Problem[]>} */
const applied = StateEffect.define();
/** @type {import("@codemirror/state").StateEffectType<boolean>} */
const focused = StateEffect.define();

export class Explanation extends WidgetType {
  /** @param {Problem} problem */
  constructor(problem) {
    super();
    this.problem = problem;
  }

  /** @param {Explanation} other */
  eq({ problem }) {
    return problem.message === this.problem.message && problem.advice === this.problem.advice;
  }

  toDOM() {
    const { advice, message } = this.problem;
    const sentence = advice.split(/`([^`]+)`/).map((part, index) => (index % 2 ? make("code", {}, part) : part));
    return make("div", { className: "explanation" }, make("p", { role: "status" }, make("strong", {}, ...sentence), make("span", {}, message)));
  }
}

class ClassMarker extends GutterMarker {
  /** @param {string} className */
  constructor(className) {
    super();
    this.elementClass = className;
  }
}
export const lineMarker = new ClassMarker("mistaken");
const explanationMarker = new ClassMarker("explained");

/** @type {StateField<Mistakes>} */
export const mistakes = StateField.define({
  create: () => /** @type {Mistakes} */ ({ problems: [], isApplied: false }),
  update({ problems, isApplied, hasLeft, shown }, { docChanged, effects, startState, newDoc, newSelection }) {
    if (docChanged) isApplied = false;
    // The explanation stays until the next check, so that lines don't jump on every key.
    if (docChanged) problems = shown && newDoc.lines === startState.doc.lines ? [shown] : [];

    for (const effect of effects) {
      if (effect.is(applied)) [problems, isApplied] = [effect.value, effect.value.length > 0];
      else if (effect.is(focused)) hasLeft = !effect.value;
      else if (effect.is(checked) && !(isApplied && shown)) problems = effect.value;
    }

    const cursorLine = hasLeft ? 0 : newDoc.lineAt(newSelection.main.head).number;
    /** @param {Problem} problem */
    const isDue = ({ line, message }) => isApplied || (!UNFINISHED.test(message) && (line !== cursorLine || line === shown?.line));
    return { problems, isApplied, hasLeft, shown: problems.find((problem) => problem.line > 0 && problem.line <= newDoc.lines && isDue(problem)) };
  },
});

/**
 * Places a widget below a line, by attaching it to the start of the next one.
 *
 * CodeMirror learns what was typed by reading the changed lines back from the DOM, and it misses a line break that follows a
 * block widget. With the widget at the end of its own line, typing there would join two lines.
 * @param {import("@codemirror/state").Text} doc
 * @param {import("@codemirror/state").Line} line
 * @param {WidgetType} widget
 */
export function blockBelow(doc, line, widget) {
  if (line.number === doc.lines) return Decoration.widget({ widget, block: true, side: 1 }).range(line.to);
  return Decoration.widget({ widget, block: true, side: -1 }).range(line.to + 1);
}

export const explanations = [
  mistakes,
  EditorView.focusChangeEffect.of((_, hasFocus) => focused.of(hasFocus)),
  EditorView.decorations.compute([mistakes], (state) => {
    const { shown } = state.field(mistakes);
    if (!shown) return Decoration.none;

    const line = state.doc.line(shown.line);
    return Decoration.set([Decoration.line({ class: "mistaken" }).range(line.from), blockBelow(state.doc, line, new Explanation(shown))]);
  }),
  gutterLineClass.compute([mistakes], (state) => {
    const { shown } = state.field(mistakes);
    return RangeSet.of(shown ? [lineMarker.range(state.doc.line(shown.line).from)] : []);
  }),
  gutterWidgetClass.of(() => explanationMarker),
];

/**
 * Explains the first error of an apply, and scrolls to it.
 * @param {EditorView} view
 * @param {Problem[]} problems
 */
export function showApplied(view, problems) {
  view.dispatch({ effects: applied.of(problems) });

  const { shown } = view.state.field(mistakes);
  if (shown) view.dispatch({ effects: EditorView.scrollIntoView(view.state.doc.line(shown.line).from, { y: "center" }) });
}

/**
 * Has the worker check the text shortly after each change.
 * @param {import("./extensions.js").Ask} ask
 */
export function checking(ask) {
  /** @type {import("@codemirror/lint").LintSource} */
  const check = async (view) => {
    const { doc } = view.state;
    /** @type {{Remarks: Problem[]}} */
    const { Remarks: problems } = await ask({ Check: { text: doc.toString() } });
    if (view.state.doc === doc) view.dispatch({ effects: checked.of(problems) });

    return problems.map(({ line, column, message, advice }) => {
      const start = offsetOf(doc, line, column);
      const [, indent = "", word = ""] = /^( *)(\S*[^\s:])/.exec(doc.sliceString(start, doc.lineAt(start).to)) ?? [];
      const from = start + indent.length;
      return { from, to: from + word.length, severity: "error", message: `${advice.replaceAll(/`([^`]+)`/g, "$1")}\n${message}`.trim() };
    });
  };
  return linter(check, { delay: CHECK_AFTER_MS });
}
