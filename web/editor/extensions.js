// @ts-check
// The CodeMirror extensions that every file gets, and those for Kubernetes manifests.
import { autocompletion } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap } from "@codemirror/commands";
import { bracketMatching, foldGutter, foldKeymap, indentOnInput, indentUnit } from "@codemirror/language";
import { lintKeymap } from "@codemirror/lint";
import { highlightSelectionMatches, search, searchKeymap } from "@codemirror/search";
import { EditorState } from "@codemirror/state";
import { drawSelection, EditorView, highlightActiveLine, keymap, lineNumbers } from "@codemirror/view";
import { isSource } from "./languages.js";
import { look } from "./look.js";
import { checking, explanations } from "./mistakes.js";
import { comparing, completing, explaining } from "./model.js";
import { isSystemFile } from "./system-files.js";

/** @typedef {(request: object) => Promise<any>} Ask */

/** YAML files of Helm and Kustomize, which the API's schemas don't describe. */
const TOOL_FILE = /(^|\/)(templates\/.*|Chart|kustomization|[^/]*(values|patch)[^/]*)\.ya?ml$/;

/** The interface text for each label of CodeMirror's search panel. */
const SEARCH_LABELS = {
  Find: "editor-search-find",
  Replace: "editor-search-replacement",
  next: "editor-search-next",
  previous: "editor-search-previous",
  "match case": "editor-search-case",
  regexp: "editor-search-regexp",
  "by word": "editor-search-word",
  replace: "editor-search-replace",
  "replace all": "editor-search-replace-all",
  close: "editor-search-close",
};

/** @param {(id: string) => string} message */
export const searchPhrases = (message) => EditorState.phrases.of(Object.fromEntries(Object.entries(SEARCH_LABELS).map(([label, id]) => [label, message(id)])));

export const basics = [
  lineNumbers(),
  foldGutter(),
  history(),
  drawSelection(),
  highlightActiveLine(),
  highlightSelectionMatches(),
  indentOnInput(),
  indentUnit.of("  "),
  bracketMatching(),
  search({ top: true }),
  look,
  explanations,
  EditorState.tabSize.of(2),
];

export const commonKeys = keymap.of([...lintKeymap, ...searchKeymap, ...foldKeymap, ...historyKeymap, ...defaultKeymap]);

/**
 * Returns completion, validation and the comparison with the cluster, if the file can be a manifest.
 * @param {string} path
 * @param {Ask} ask
 */
export function manifestSupport(path, ask) {
  // CodeMirror doesn't cancel the previous file's pending completion, which throws if this file has no completion state.
  if (!/\.(ya?ml|json)$/i.test(path) || TOOL_FILE.test(path) || isSource(path)) return [autocompletion({ override: [], defaultKeymap: false })];

  return [
    autocompletion({ override: [completing(ask)], activateOnCompletion: () => true, defaultKeymap: false }),
    explaining(ask),
    checking(ask),
    isSystemFile(path) ? [] : comparing(ask),
    EditorView.domEventHandlers({ paste: (event, view) => void cleanPasted(event, view, ask) }),
  ];
}

/**
 * Removes what a terminal or web page added to a manifest. The paste isn't delayed, so that the next key lands behind it.
 * @param {ClipboardEvent} event
 * @param {EditorView} view
 * @param {Ask} ask
 */
async function cleanPasted(event, view, ask) {
  const pasted = view.state.toText(event.clipboardData?.getData("text/plain") ?? "").toString();
  if (view.state.readOnly || !/\bapiVersion\b/.test(pasted)) return;

  const start = view.state.selection.main.from;
  const { Text: cleaned } = await ask({ Clean: { text: pasted } });
  const from = view.state.doc.toString().indexOf(pasted, start);
  if (from >= 0 && cleaned !== pasted) view.dispatch({ changes: { from, to: from + pasted.length, insert: cleaned } });
}
