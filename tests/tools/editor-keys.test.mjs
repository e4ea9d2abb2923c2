// @ts-check
// Vim's, nano's and the ordinary keys of the page's editor.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { CASES } from "./vim/cases.mjs";
import { edit } from "./vim/editor.mjs";

const RECORDED = JSON.parse(readFileSync(new URL("vim/recorded.json", import.meta.url), "utf8"));
/** The known deviation: after `u` and after inserting into a block, only the cursor's line is Vim's. */
const OTHER_COLUMN = /u$|<C-v>.*<Esc>$/;

for (const session of CASES) {
  test(`as in Vim, ${session.name}`, () => {
    const { text, cursor } = edit(session);
    const recorded = RECORDED[session.name];
    assert.equal(text, recorded.text);
    if (OTHER_COLUMN.test(session.keys)) assert.equal(parseInt(cursor), parseInt(recorded.cursor));
    else assert.equal(cursor, recorded.cursor);
  });
}

test("Vim answers or explains, and leaves the text alone", () => {
  const notices = {
    ":set ts nu? noet et?": "tabstop=2  number  noexpandtab",
    ":set sw=4 ts=8 ts&|set": "shiftwidth=4",
    ":set nocp enc=utf-8 bs=2": "",
    ":set ts=x": "E521: Number required after =: ts=x",
    ":set ts=0": "E487: Argument must be positive: ts=0",
    ":set nu=1": "E474: Invalid argument: nu=1",
    ":set spell constructor": "editor-unsupported-option(spell constructor)",
    ":w other.yaml": "editor-unsupported-write(:w other.yaml)",
    ":%!sort": "editor-unsupported-shell(:%!sort)",
    ":w !cat": "editor-unsupported-shell(:w !cat)",
    "!!sort": "editor-unsupported-shell(:!!sort)",
    "V!sort": "editor-unsupported-shell(:'<,'>!sort)",
    ":silent! split": "editor-unsupported(:split)",
    ":nmap jj x": "editor-unsupported(:map jj x)",
    ":1,9d": "E16: Invalid range",
    ":s/a/b/z": "E488: Trailing characters: z",
    ":s/A/b/": "E486: Pattern not found: A",
    ":s/a//gn": "2 matches on 1 line",
    "/\\(": "E383: Invalid search string: \\(",
    "/a\\@=": "editor-unsupported(\\@)",
    ":set nows<CR>$/a": "E385: Search hit BOTTOM without match for: a",
  };
  for (const [keys, expected] of Object.entries(notices)) {
    const { text, notice } = edit({ text: "aa", keys: `${keys}<CR>` });
    assert.deepEqual([text, notice], ["aa", expected], keys);
  }
});

test("Vim skips the commands after a failed :w", () => {
  const { text, notice } = edit({ text: "a", keys: ":w|d<CR>", hasConflict: true });
  assert.deepEqual([text, notice], ["a", "editor-choose-first()"]);
});

test("Vim changes no locked file", () => {
  assert.equal(edit({ text: "a\nb", keys: "dd>>ox<Esc>:%s/a/c/<CR>:m1<CR>", isLocked: true }).text, "a\nb");
});

test("~/.vimrc reports each unsupported line, and the others apply", () => {
  const rc = "set spell sw=3\nfunction! F()\n  set sw=9\nendfunction\nau FileType yaml setl fdm=indent\nset ic";
  const { text, notice } = edit({ text: "a\nb", path: "a.yml", rc, commands: ["/B", ">"], keys: "" });
  assert.equal(text, "a\n   b");
  assert.deepEqual(notice.split("\n"), [
    "editor-script-error(~/.vimrc,1) editor-unsupported-option(spell)",
    "editor-script-error(~/.vimrc,2) editor-unsupported(:function! F())",
    "editor-script-error(~/.vimrc,5) editor-unsupported-option(fdm=indent)",
  ]);
});

test("the next Vim has none of the last one's settings", () => {
  assert.equal(edit({ text: " a", rc: "imap jk <Esc>\nset sw=4 pt=<F3>", keys: "A<F3><CR>jk<F3>jk>>" }).text, " a\n    jk");
  assert.equal(edit({ text: "", keys: "ijk<Esc>>>" }).text, "  jk");
});

test("Enter indents YAML with the ordinary keys", () => {
  const indents = {
    "metadata:": 2,
    "a:\n  b: # why": 4,
    "a:\n  b: c": 2,
    "a: &anchor": 2,
    "a:\n- b: c": 2,
    "a:\n- b:": 4,
    "a:\n- http://b": 0,
    "a: |-": 2,
    "a: |\n  Usage:": 2,
    "a: [b]": 0,
    "# note:": 0,
    "---": 0,
  };
  for (const [text, indent] of Object.entries(indents)) {
    assert.equal(edit({ program: "", path: "a.yaml", text, keys: "<CR>" }).text, `${text}\n${" ".repeat(indent)}`);
  }
});

test("nano searches, replaces, cuts and pastes", () => {
  const results = {
    "<C-f>a<CR>!": "a.\nb\n!A1\n",
    "<C-w>a<CR><A-w>!": "!a.\nb\nA1\n",
    "<C-\\>a<CR>xx<CR>a": "xx.\nb\nxx1\n",
    "<C-\\>a<CR>xx<CR>ny": "a.\nb\nxx1\n",
    "<C-\\>a<CR>xx<CR>y<C-c>": "xx.\nb\nA1\n",
    "<C-\\><A-c>A<CR><CR>a": "a.\nb\n1\n",
    "<A-r>.<CR>$&<CR>a": "a$&\nb\nA1\n",
    "<A-r><A-r>(a)(.)<CR>\\2\\1<CR>a": ".a\nb\n1A\n",
    "<C-k><C-k><A-g>2<CR><C-u>": "A1\na.\nb\n",
    "<A-6><C-u>": "a.\na.\nb\nA1\n",
    "<A-}>": "    a.\nb\nA1\n",
  };
  for (const [keys, expected] of Object.entries(results)) {
    assert.equal(edit({ program: "nano", rc: "set tabsize 4\nset tabstospaces", text: "a.\nb\nA1\n", keys }).text, expected, keys);
  }
});

test("nano keeps its cut buffer when another file comes to the front", () => {
  edit({ program: "nano", text: "a\n", keys: "<C-k>" });
  assert.equal(edit({ program: "nano", text: "b\n", keys: "<C-u>" }).text, "a\nb\n");
});

test("Vim's jumps stay with their file, and its registers go on to the next", () => {
  edit({ text: `${"line\n".repeat(50)}last`, keys: "Gyy" });
  assert.equal(edit({ text: "a\nb\nc", keys: "/b<CR>p<C-o>x" }).text, "\nb\nlast\nc");
});
