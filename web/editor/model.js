// What the editor asks the worker: everything it knows of Kubernetes comes from there.
import { StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView, hoverTooltip, ViewPlugin, WidgetType } from "@codemirror/view";

const COMPARE_AFTER_MS = 400;
/** How often notes are refreshed, because a command in the terminal can outdate them. */
const COMPARE_AGAIN_MS = 2000;
/** The characters that a note's margins and the line numbers take up. */
const NOTE_MARGIN = 9;

let asked = 0;

/** Asks the worker that runs now; an answer to an older question is not waited for. */
export const asking = (worker) => (ask) =>
  new Promise((resolve) => {
    const [own, number] = [worker(), ++asked];
    const heard = ({ data }) => {
      if (data?.Editor?.number !== number) return;
      own.removeEventListener("message", heard);
      resolve(data.Editor.answer);
    };
    own.addEventListener("message", heard);
    own.postMessage({ Editor: { number, ask } });
  });

/** The place of a line and a column, which count characters from 1; 0 is the start. */
export function offsetOf(doc, line, column) {
  const { from, text } = doc.line(Math.min(Math.max(line, 1), doc.lines));
  return from + [...text].slice(0, Math.max(column - 1, 0)).join("").length;
}

/** The other way round, as the worker counts. */
function placeOf(doc, at) {
  const line = doc.lineAt(at);
  return { line: line.number, column: [...line.text.slice(0, at - line.from)].length + 1 };
}

/** Offers what could stand where one types. */
export const completing = (ask) => async (context) => {
  const { doc } = context.state;
  // Inside a word, Enter would insert a completion in front of the word's remainder.
  if (!context.explicit && /\S/.test(doc.sliceString(context.pos, context.pos + 1))) return null;
  const { Place } = await ask({ Look: { text: doc.toString(), ...placeOf(doc, context.pos) } });
  const from = offsetOf(doc, doc.lineAt(context.pos).number, Place.from);
  // Nothing typed and nothing asked for: stay out of the way, but for a value, whose choice is short.
  const typed = context.pos > from || /: $/.test(doc.sliceString(from - 2, from));
  if (Place.hints.length === 0 || !(typed || context.explicit)) return null;
  const options = Place.hints.map(({ label, text, detail, about }) => ({
    label,
    apply: text,
    detail,
    info: about || undefined,
    type: detail === "template" ? "class" : "property",
  }));
  return { from, options, validFor: /^[\w./-]*$/ };
};

/** Says what a key means when the pointer rests on it. */
export const explaining = (ask) =>
  hoverTooltip(async ({ state: { doc } }, pos) => {
    const { Place } = await ask({ Look: { text: doc.toString(), ...placeOf(doc, pos) } });
    if (!Place.about) return null;
    const [head, ...rest] = Place.about.split("\n");
    const create = () => {
      const dom = document.createElement("div");
      dom.className = "about";
      dom.append(Object.assign(document.createElement("strong"), { textContent: head }), rest.join("\n"));
      return { dom };
    };
    return { pos, create };
  });

class Note extends WidgetType {
  constructor(text) {
    super();
    this.text = text;
  }
  eq(other) {
    return other.text === this.text;
  }
  toDOM() {
    return Object.assign(document.createElement("span"), { className: "differs", textContent: this.text });
  }
}

/** Puts a note behind its line, or below it if the pane would cut it off. */
function placeNote(view, line, text) {
  const columns = view.scrollDOM.clientWidth / view.defaultCharacterWidth;
  const isCut = columns > 0 && line.length + text.length * 0.85 + NOTE_MARGIN > columns;
  if (isCut) return Decoration.line({ attributes: { "data-differs": text } }).range(line.from);
  return Decoration.widget({ widget: new Note(text), side: 1 }).range(line.to);
}

const told = StateEffect.define();
const differences = StateField.define({
  create: () => Decoration.none,
  update(notes, transaction) {
    const effect = transaction.effects.find((effect) => effect.is(told));
    return effect ? effect.value : notes.map(transaction.changes);
  },
  provide: (field) => EditorView.decorations.from(field),
});

/** Says behind a line what the cluster has instead, shortly after the last change and after something was applied. */
export const comparing = (ask) => [
  differences,
  ViewPlugin.define((view) => {
    let timer;
    let gone = false;
    const compare = async () => {
      const { doc } = view.state;
      const { Remarks } = await ask({ Compare: { text: doc.toString() } });
      if (gone || view.state.doc !== doc) return;
      const lines = new Map();
      for (const { line, message } of Remarks) lines.set(line, [...(lines.get(line) ?? []), message]);
      const notes = [...lines].map(([line, messages]) => placeNote(view, doc.line(line), messages.join("; ")));
      view.dispatch({ effects: told.of(Decoration.set(notes, true)) });

      clearTimeout(timer);
      if (notes.length > 0) timer = setTimeout(compare, COMPARE_AGAIN_MS);
    };
    const soon = () => {
      clearTimeout(timer);
      timer = setTimeout(compare, COMPARE_AFTER_MS);
    };
    soon();
    const result = document.getElementById("apply-result");
    const applied = new MutationObserver(soon);
    if (result) applied.observe(result, { childList: true, subtree: true, characterData: true });
    return {
      update: (update) => update.docChanged && soon(),
      destroy() {
        gone = true;
        clearTimeout(timer);
        applied.disconnect();
      },
    };
  }),
];
