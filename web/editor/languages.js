// @ts-check
// Chooses a file's syntax by its name.
import { yaml } from "@codemirror/lang-yaml";
import { HighlightStyle, StreamLanguage, syntaxHighlighting } from "@codemirror/language";
import { dockerFile } from "@codemirror/legacy-modes/mode/dockerfile";
import { javascript, json } from "@codemirror/legacy-modes/mode/javascript";
import { EditorView } from "@codemirror/view";
import { tags } from "@lezer/highlight";
import { colours } from "./look.js";
import { yamlIndent } from "./yaml-indent.js";

const codeColors = syntaxHighlighting(
  HighlightStyle.define([
    { tag: tags.keyword, color: "var(--act)" },
    { tag: [tags.string, tags.regexp], color: "color-mix(in srgb, var(--ready) 75%, var(--ink))" },
    { tag: [tags.number, tags.atom, tags.bool], color: "var(--harm)" },
    { tag: [tags.comment, tags.meta], color: "var(--quiet)" },
  ]),
);

/** The files of an application, which are never manifests. */
const SOURCES = [
  { pattern: /(^|\/|\.)(docker|container)ignore$/, syntax: [] },
  { pattern: /\.md$/i, syntax: EditorView.lineWrapping },
  { pattern: /\.[cm]?js$/i, syntax: StreamLanguage.define(javascript) },
  { pattern: /(^|\/)package(-lock)?\.json$/, syntax: StreamLanguage.define(json) },
  { pattern: /(^|\/|\.)(docker|container)file([.-][^/]*)?$/i, syntax: StreamLanguage.define(dockerFile) },
];

export const yamlSyntax = [yaml(), yamlIndent, colours];

/** @param {string} path */
const sourceOf = (path) => (/\.ya?ml$/i.test(path) ? undefined : SOURCES.find(({ pattern }) => pattern.test(path)));

/**
 * Returns whether a file belongs to an application, so that it can't be applied.
 * @param {string} path
 */
export const isSource = (path) => sourceOf(path) !== undefined;

/**
 * Returns a file's path with an extension that fits its contents.
 * @param {{path: string, is_markdown?: boolean}} file
 */
export const typedPath = ({ path, is_markdown }) => (is_markdown ? `${path}.md` : path);

/**
 * Returns the highlighting and indentation for a file.
 * @param {string} path
 */
export function syntaxOf(path) {
  const source = sourceOf(path);
  return source ? [source.syntax, codeColors] : yamlSyntax;
}
