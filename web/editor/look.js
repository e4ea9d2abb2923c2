// How the editor looks: every colour and size is one of the page's own, which reach into it by their names.
import { HighlightStyle, syntaxHighlighting } from "@codemirror/language";
import { EditorView } from "@codemirror/view";
import { tags } from "@lezer/highlight";

export const colours = syntaxHighlighting(
  HighlightStyle.define([
    { tag: [tags.propertyName, tags.definition(tags.propertyName)], color: "var(--act, var(--accent))" },
    { tag: [tags.string, tags.content], color: "var(--ink)" },
    { tag: [tags.comment, tags.meta, tags.separator, tags.punctuation], color: "var(--quiet)" },
    { tag: [tags.keyword, tags.labelName, tags.typeName], color: "var(--harm)" },
  ]),
);

export const look = EditorView.theme({
  "&": { height: "100%", color: "var(--ink)", backgroundColor: "var(--panel)", fontSize: "var(--type-code)" },
  "&.cm-focused": { outline: "none" },
  ".cm-scroller": { fontFamily: "var(--mono)", lineHeight: "1.5" },
  ".cm-content": { caretColor: "var(--ink)", padding: "2px 0 6px" },
  ".cm-cursor": { borderLeftColor: "var(--ink)", borderLeftWidth: "2px" },
  "&.cm-focused .cm-vimCursorLayer .cm-fat-cursor": { background: "var(--ink)", color: "var(--panel) !important" },
  "&:not(.cm-focused) .cm-vimCursorLayer .cm-fat-cursor": { outlineColor: "var(--quiet)" },
  ".cm-line": { paddingLeft: "2px" },
  ".cm-lineNumbers .cm-gutterElement": { minWidth: "28px", paddingRight: "1px" },
  "&:not(.cm-focused) .cm-activeLine:not(.mistaken)": { backgroundColor: "transparent" },
  ".cm-gutters": { backgroundColor: "var(--panel)", color: "var(--quiet)", border: "none" },
  ".cm-activeLine, .cm-activeLineGutter": { backgroundColor: "color-mix(in srgb, var(--ink) 5%, transparent)" },
  "&.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground, .cm-selectionBackground": {
    backgroundColor: "var(--act-soft, var(--accent-soft))",
  },
  ".cm-selectionMatch": { backgroundColor: "var(--act-soft, var(--accent-soft))" },
  ".cm-tooltip, .cm-panels": {
    backgroundColor: "var(--panel)",
    color: "var(--ink)",
    border: "1px solid var(--hairline, var(--line))",
    borderRadius: "4px",
    fontFamily: "var(--font)",
  },
  ".cm-tooltip-autocomplete ul li[aria-selected]": { backgroundColor: "var(--act, var(--accent))", color: "var(--act-ink, var(--accent-ink))" },
  ".cm-completionDetail": { color: "inherit", opacity: ".75", fontStyle: "normal" },
  ".cm-diagnostic-error": { borderLeftColor: "var(--harm)" },
  ".cm-lintRange-error": { backgroundImage: "none", textDecoration: "underline wavy var(--harm)" },
});
