// @ts-check
// The indentation of a new line of YAML. The syntax tree can't decide it, because `metadata:` is a complete pair.
import { indentService, syntaxTree } from "@codemirror/language";
import { countColumn } from "@codemirror/state";

/** A line's indentation with its list markers, and the rest without a comment. */
const LINE = /^(\s*(?:-(?:\s+|$))*)(.*?)(?:(?<!\S)#.*)?$/s;
const KEY = /^("[^"]*"|'[^']*'|[^"'[{].*?):(\s|$)/;
/** What can follow a key whose value is on the next lines: an anchor, a tag and the header of a block scalar. */
const NO_VALUE = /^\s*([&!]\S*\s*){0,2}([|>][-+\d]*\s*)?$/;

export const yamlIndent = indentService.of((context, position) => {
  const { state, unit, simulatedBreak } = context;
  const line = state.doc.lineAt(position);
  if (simulatedBreak !== position || isInFlow(state, position)) return undefined;

  const before = line.text.slice(0, position - line.from);
  const { indent, column, hasKey, opensBlock } = parseLine(before.trim() ? before : line.text, state.tabSize);
  if (!before.trim() || isInBlockScalar(state, position)) return indent;
  return (hasKey ? column : indent) + (opensBlock ? unit : 0);
});

/**
 * Returns the indentation of the list that a `-` continues, if it's typed on an empty line where no list can start.
 * @param {import("@codemirror/state").EditorState} state
 * @param {import("@codemirror/state").Line} line
 */
export function listIndent(state, line) {
  if (line.number === 1 || isInBlockScalar(state, line.from - 1)) return undefined;

  let limit = countColumn(line.text, state.tabSize);
  let isPrevious = true;
  for (let number = line.number - 1; number > 0; number--) {
    const { text } = state.doc.line(number);
    const { indent, column, opensBlock } = parseLine(text, state.tabSize);
    if (/^\s*(#|$)/.test(text) || indent > limit) continue;
    if (opensBlock && column <= limit && isPrevious) return undefined;
    if (column > indent) return indent;
    limit = indent - 1;
    isPrevious = false;
  }
  return undefined;
}

/**
 * @param {string} text
 * @param {number} tabSize
 */
function parseLine(text, tabSize) {
  const [, prefix = "", content = ""] = LINE.exec(text) ?? [];
  const [key = ""] = KEY.exec(content) ?? [];
  return {
    indent: countColumn(prefix.split("-")[0], tabSize),
    column: countColumn(prefix, tabSize),
    hasKey: key !== "",
    opensBlock: (key !== "" || prefix.includes("-")) && NO_VALUE.test(content.slice(key.length)),
  };
}

/**
 * @param {import("@codemirror/state").EditorState} state
 * @param {number} position
 */
const isInBlockScalar = (state, position) => syntaxTree(state).resolveInner(position, -1).name === "BlockLiteralContent";

/**
 * Returns whether a position is between brackets or braces.
 * @param {import("@codemirror/state").EditorState} state
 * @param {number} position
 */
function isInFlow(state, position) {
  for (let node = syntaxTree(state).resolveInner(position, -1); node.parent; node = node.parent) {
    if (node.name.startsWith("Flow") && (node.to > position || node.lastChild?.type.isError)) return true;
  }
  return false;
}
