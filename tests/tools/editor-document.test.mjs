// An edit changes no line ending but those that it covers.

import assert from "node:assert/strict";
import { test } from "node:test";
import { EditorState } from "@codemirror/state";
import { textLike, textWithLastEnding, withoutLastEnding } from "../../web/editor/document.js";

function check(text, changes, expected) {
  const { state } = EditorState.create({ doc: text }).update({ changes });
  assert.equal(textLike(state, text), expected);
}

test("typing keeps mixed line endings", () => check("a\r\nb\nc\rd", { from: 3, insert: "x" }, "a\r\nbx\nc\rd"));
test("a new line ends as the first one does", () => check("a\r\nb", { from: 3, insert: "\nc" }, "a\r\nb\r\nc"));
test("the first line ending of a file is a line feed", () => check("", { from: 0, insert: "a\n" }, "a\n"));
test("joining two lines removes the whole CRLF", () => check("a\r\nb\r\n", { from: 1, to: 2 }, "ab\r\n"));
test("several changes apply at once", () => check("a\r\nb\r\nc", [{ from: 0, insert: "#" }, { from: 4, to: 5, insert: "d" }], "#a\r\nb\r\nd"));

test("in Vim, the last line ending is hidden and kept", () => {
  for (const [text, expected] of [["a\r\n", "#a\r\n"], ["a\n\n", "#a\n\n"], ["a", "#a\n"], ["", "#\n"]]) {
    const { state } = EditorState.create({ doc: withoutLastEnding(text) }).update({ changes: { from: 0, insert: "#" } });
    assert.equal(textWithLastEnding(state, text), expected);
  }
});

test("in Vim, a second line ends as the only one did", () => {
  assert.equal(textWithLastEnding(EditorState.create({ doc: "a\nb" }), "a\r\n"), "a\r\nb\r\n");
});
