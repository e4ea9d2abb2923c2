// @ts-check
// Converts between a file's text and CodeMirror's document, whose lines always end with a line feed.

/**
 * Returns the smallest single change that makes the document show `text`, so that the cursor stays in place.
 * @param {import("@codemirror/state").EditorState} state
 * @param {string} text
 */
export const changeTo = (state, text) => smallestChange(state.doc.toString(), state.toText(text).toString());

/**
 * @param {string} old
 * @param {string} next
 */
function smallestChange(old, next) {
  if (old === next) return undefined;

  let from = 0;
  while (from < old.length && old[from] === next[from]) from++;
  let tail = 0;
  while (tail < Math.min(old.length, next.length) - from && old.at(-1 - tail) === next.at(-1 - tail)) tail++;
  return { from, to: old.length - tail, insert: next.slice(from, next.length - tail) };
}

/**
 * Returns `original` after the edit that led to the document. Its lines keep their endings, and new ones get that of the first line.
 * @param {import("@codemirror/state").EditorState} state
 * @param {string} original
 */
export function textLike(state, original, lineEnding = firstEnding(original)) {
  const change = smallestChange(state.toText(original).toString(), state.doc.toString());
  if (!change) return original;

  const inserted = change.insert.replaceAll("\n", lineEnding);
  return original.slice(0, offsetIn(original, change.from)) + inserted + original.slice(offsetIn(original, change.to));
}

/** @param {string} text */
const firstEnding = (text) => /\r\n?|\n/.exec(text)?.[0] ?? "\n";

/**
 * Returns a file's text as Vim shows it: the last line ending starts no further line.
 * @param {string} text
 */
export const withoutLastEnding = (text) => text.replace(/\r?\n$/, "");

/**
 * Like {@link textLike}, for a document that lacks the last line ending.
 * @param {import("@codemirror/state").EditorState} state
 * @param {string} original
 */
export function textWithLastEnding(state, original) {
  const shown = withoutLastEnding(original);
  return state.doc.length === 0 ? "" : textLike(state, shown, firstEnding(original)) + (original.slice(shown.length) || "\n");
}

/**
 * Converts an offset in the document, where a CRLF is one character, to one in the file's text.
 * @param {string} text
 * @param {number} documentOffset
 */
function offsetIn(text, documentOffset) {
  let offset = documentOffset;
  for (let at = text.indexOf("\r\n"); at >= 0 && at < offset; at = text.indexOf("\r\n", at + 2)) offset++;
  return offset;
}
