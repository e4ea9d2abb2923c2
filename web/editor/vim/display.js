// @ts-check
// What Vim's options change on the screen.
import { indentUnit } from "@codemirror/language";
import { countColumn, EditorState } from "@codemirror/state";
import { Decoration, EditorView, gutter, GutterMarker, ViewPlugin, WidgetType } from "@codemirror/view";
import { make } from "../dom.js";
import { effective } from "./options.js";
import { matchesOf } from "./pattern.js";

/** @typedef {import("./options.js").Options} Options */

const matchMark = Decoration.mark({ class: "cm-searchMatch" });

/**
 * Returns the extensions that show the options. `editor.css` has the rules for their classes.
 * @param {Options} options
 */
export function display(options) {
  const classes = {
    nonumber: !options.number || options.relativenumber,
    nocursorline: !options.cursorline,
    nolinebreak: !options.linebreak,
    nosyntax: /^(off)?$/i.test(options.syntax),
  };
  const className = Object.entries(classes).flatMap(([name, isOn]) => (isOn ? name : [])).join(" ");

  return [
    EditorView.editorAttributes.of({ class: className }),
    EditorState.tabSize.of(options.tabstop),
    indentUnit.of(" ".repeat(effective(options).shiftwidth)),
    options.wrap ? EditorView.lineWrapping : [],
    options.relativenumber ? relativeNumbers(options.number) : [],
    options.list ? visibleBlanks(options.listchars) : [],
    options.cursorcolumn || options.colorcolumn ? shadedColumns(options) : [],
    options.scrolloff ? scrollMargins(options.scrolloff) : [],
  ];
}

/**
 * Highlights the matches of a pattern that can change with every update.
 * @param {() => RegExp | undefined} currentPattern
 */
export function highlightMatches(currentPattern) {
  return decorateViewport((text, start) => {
    const regExp = currentPattern();
    const matches = regExp ? [...matchesOf(regExp, text)] : [];
    return matches.filter(({ from, to }) => from < to).map(({ from, to }) => matchMark.range(start + from, start + to));
  });
}

/** @param {(text: string, start: number) => import("@codemirror/state").Range<Decoration>[]} decorate */
function decorateViewport(decorate) {
  /** @param {EditorView} view */
  const decorationsOf = ({ state, viewport }) => Decoration.set(decorate(state.sliceDoc(viewport.from, viewport.to), viewport.from), true);
  return ViewPlugin.define(
    (view) => ({
      decorations: decorationsOf(view),
      update() {
        this.decorations = decorationsOf(view);
      },
    }),
    { decorations: (plugin) => plugin.decorations },
  );
}

/** @param {string} listchars */
function visibleBlanks(listchars) {
  const signs = Object.fromEntries(Array.from(listchars.matchAll(/(\w+):(.[^,]*)/gu), ([, name, sign]) => [name, sign]));
  const lineEnd = signs.eol && Decoration.widget({ widget: new LineEnd(signs.eol), side: 1 });

  return decorateViewport((text, start) => {
    const ranges = [];
    for (const { 0: run, index } of text.matchAll(/ +|[\t\xa0]|$/gm)) {
      let sign = signs.space;
      if (run === "\t") sign = signs.tab ?? "^I";
      else if (run === "\xa0") sign = signs.nbsp;
      else if ((text[index + run.length] ?? "\n") === "\n") sign = signs.trail ?? sign;
      else if ((text[index - 1] ?? "\n") === "\n") sign = signs.lead ?? sign;

      const from = start + index;
      if (!run && lineEnd) ranges.push(lineEnd.range(from));
      if (run && sign) ranges.push(Decoration.mark({ attributes: { "data-sign": sign.repeat(run.length) } }).range(from, from + run.length));
    }
    return ranges;
  });
}

class LineEnd extends WidgetType {
  /** @param {string} sign */
  constructor(sign) {
    super();
    this.sign = sign;
  }

  toDOM() {
    const element = make("span", { ariaHidden: "true" });
    element.dataset.sign = this.sign;
    return element;
  }
}

/** @param {boolean} showsCursorLine Whether the cursor's line has its own number instead of 0. */
function relativeNumbers(showsCursorLine) {
  return gutter({
    class: "cm-lineNumbers relative",
    lineMarkerChange: (update) => update.selectionSet,
    lineMarker({ state: { doc, selection } }, { from }) {
      const { number } = doc.lineAt(from);
      const distance = Math.abs(number - doc.lineAt(selection.main.head).number);
      return new LineNumber(distance === 0 && showsCursorLine ? number : distance);
    },
  });
}

class LineNumber extends GutterMarker {
  /** @param {number} number */
  constructor(number) {
    super();
    this.number = number;
  }

  /** @param {LineNumber} other */
  eq(other) {
    return other.number === this.number;
  }

  toDOM() {
    return document.createTextNode(String(this.number));
  }
}

/** @param {Options} options */
function shadedColumns({ cursorcolumn, colorcolumn, tabstop }) {
  const fixed = colorcolumn.split(",").filter(Number).map((column) => Number(column) - 1);
  return EditorView.contentAttributes.compute(["doc", "selection"], ({ doc, selection }) => {
    const line = doc.lineAt(selection.main.head);
    const columns = cursorcolumn ? [...fixed, countColumn(line.text, tabstop, selection.main.head - line.from)] : fixed;
    return { style: `background: ${columns.map((column) => `var(--column-shade) calc(2px + ${column}ch) 0 / 1ch 100% no-repeat`).join()}` };
  });
}

/** @param {number} lines */
function scrollMargins(lines) {
  return EditorView.scrollMargins.of(({ defaultLineHeight, scrollDOM }) => {
    const margin = Math.min(lines * defaultLineHeight, scrollDOM.clientHeight / 2 - defaultLineHeight);
    return { top: margin, bottom: margin };
  });
}
