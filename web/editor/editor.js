// The editor: CodeMirror over the text field that the page has. The field stays what the page reads and writes, so the
// page works the same without this file; it is loaded when somebody first goes into the field.
import { autocompletion } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap } from "@codemirror/commands";
import { yaml } from "@codemirror/lang-yaml";
import { bracketMatching, foldGutter, foldKeymap, indentOnInput, indentUnit } from "@codemirror/language";
import { lintGutter, lintKeymap } from "@codemirror/lint";
import { highlightSelectionMatches, search, searchKeymap } from "@codemirror/search";
import { EditorState } from "@codemirror/state";
import { drawSelection, EditorView, highlightActiveLine, keymap, lineNumbers } from "@codemirror/view";
import { Files } from "./files.js";
import { Folder } from "./folder.js";
import { readFolder, savedFolder } from "./folder-files.js";
import { ordinaryKeys } from "./keys.js";
import { colours, look } from "./look.js";
import { asking, checking, comparing, completing, explaining } from "./model.js";
import { Programs } from "./programs.js";
import { releaseTab } from "./tab-focus.js";
import style from "./editor.css";
import folderStyle from "./folder.css";

export { page } from "./pager.js";

/**
 * Returns the editor's text by message ID, which the page provides in the current language as one `ID=text` per line.
 * @param {HTMLTextAreaElement} field
 * @returns {Record<string, string>}
 */
function messagesOf(field) {
  const lines = (field.dataset.messages ?? "").split("\n");
  return Object.fromEntries(lines.map((line) => line.split(/=(.*)/)));
}

/** For each dressed field, the function that opens a folder in it. */
const folders = new WeakMap();

/** Shows the editor with dropped files and folders in it. */
export async function openFolder(sources, worker) {
  const field = document.querySelector(".editor textarea");
  if (!field) return;
  document.querySelector('[aria-controls="dock-editor"][aria-pressed="false"]')?.click();
  dress(field, field.value, worker);
  await folders.get(field)(await readFolder(sources));
}

/** Puts the editor over a text field. `before` is what stood in it when somebody came, `worker` gives the worker that runs. */
export function dress(field, before, worker) {
  if (field.dataset.dressed) return;
  field.dataset.dressed = "true";
  const ask = asking(worker);
  const host = document.createElement("div");
  host.className = "rich";
  const root = host.attachShadow({ mode: "open" });
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(style + folderStyle);
  root.adoptedStyleSheets = [sheet];

  // What the page knows is the text of its field.
  let own = false;
  const tell = (text) => {
    own = true;
    field.value = text;
    field.dispatchEvent(new InputEvent("input", { bubbles: true }));
    own = false;
  };
  const press = (key) => field.dispatchEvent(new KeyboardEvent("keydown", { key, ctrlKey: true, bubbles: true }));

  const basics = [
    lineNumbers(),
    lintGutter(),
    foldGutter(),
    history(),
    drawSelection(),
    highlightActiveLine(),
    highlightSelectionMatches(),
    indentOnInput(),
    indentUnit.of("  "),
    bracketMatching(),
    search({ top: true }),
    yaml(),
    colours,
    look,
    EditorState.tabSize.of(2),
  ];
  const keys = keymap.of([
    { key: "Mod-Enter", run: () => (press("Enter"), true) },
    ...lintKeymap,
    ...searchKeymap,
    ...foldKeymap,
    ...historyKeymap,
    ...defaultKeymap,
  ]);
  const extensions = [
    basics,
    EditorView.contentAttributes.of(() => ({
      "aria-label": "YAML",
      "aria-description": messagesOf(field)["web-editor-keys"],
      "aria-describedby": "",
      spellcheck: "false",
      tabindex: "0",
    })),
    autocompletion({ override: [completing(ask)], activateOnCompletion: () => true, defaultKeymap: false }),
    explaining(ask),
    checking(ask),
    comparing(ask),
    keys,
    EditorView.updateListener.of((update) => {
      if (update.docChanged || update.selectionSet) programs.notify(update.docChanged ? "" : programs.notice);
      if (!update.docChanged) return;
      const text = update.state.doc.toString();
      files.changed(text);
      if (!own) tell(text);
    }),
    EditorView.domEventHandlers({ paste, dragover: (event) => event.preventDefault(), drop }),
  ];
  const programs = new Programs(field, worker, (id) => files.messages[id], () => ({ tabs: files, view }));
  const begin = (doc) => EditorState.create({ doc, extensions: [programs.keys(), extensions] });
  const files = new Files(ask, messagesOf(field), programs, (text) => {
    view.setState(begin(text));
    tell(text);
    programs.shown();
  });
  const view = new EditorView({ root });
  const openDraft = (text, isNew) => {
    programs.start(text);
    files.open(text, isNew, field.dataset.name);
    if (field.dataset.keys) field.setSelectionRange(0, 0);
  };
  openDraft(field.value, field.value !== before || Number(field.dataset.draft) > 0);
  releaseTab(view);
  root.append(files.bar, view.dom, programs.line);
  // The folder view is created on first use.
  let folder;
  const showFolder = async (dropped, isShown) => {
    if (!folder) {
      const apply = (yaml) => worker().postMessage({ Apply: { yaml } });
      folder = new Folder(root, { field, host, extensions: [basics, ordinaryKeys(programs, false), keys], ask, apply, message: (id) => files.messages[id] });
      files.tabs.before(folder.buttons.show);
      root.append(folder.dom);
    }
    await folder.open(dropped, isShown);
  };
  folders.set(field, showFolder);
  const saved = savedFolder();
  if (saved) showFolder(saved, false);
  files.openFolder = (sources) => openFolder(sources, worker);
  field.after(host);
  field.parentElement.classList.add("dressed");
  field.removeAttribute("aria-label");
  field.setAttribute("aria-hidden", "true");
  field.tabIndex = -1;

  /** A manifest becomes what the cluster would read. It is pasted at once, so that the next key lands behind it. */
  function paste(event) {
    const pasted = view.state.toText(event.clipboardData?.getData("text/plain") ?? "").toString();
    if (!/\bapiVersion\b/.test(pasted)) return false;
    const start = view.state.selection.main.from;
    ask({ Clean: { text: pasted } }).then(({ Text }) => {
      const from = view.state.doc.toString().indexOf(pasted, start);
      if (from >= 0 && Text !== pasted) view.dispatch({ changes: { from, to: from + pasted.length, insert: Text } });
    });
    return false;
  }

  function drop(event) {
    const dropped = [...(event.dataTransfer?.files ?? [])];
    if (dropped.length === 0) return false;
    event.preventDefault();
    files.read(dropped);
    return true;
  }

  // The page writes into its field when it hands over a draft, and takes the keyboard there to show a place.
  field.addEventListener("input", () => {
    if (!own && field.value !== view.state.doc.toString()) {
      view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: field.value } });
    }
  });
  new MutationObserver(() => (folder?.show(false), openDraft(field.value, true))).observe(field, { attributeFilter: ["data-draft"] });
  new MutationObserver(() => (files.translate(messagesOf(field)), programs.draw())).observe(field, { attributeFilter: ["data-messages"] });
  field.addEventListener("focus", () =>
    queueMicrotask(() => {
      if (folder?.isShown) return folder.source.focus();
      const at = Math.min(field.selectionStart, view.state.doc.length);
      view.dispatch({ selection: { anchor: at }, scrollIntoView: true });
      view.focus();
    }),
  );
  if (document.activeElement === field) {
    // Somebody is typing already, or has selected what is to be replaced.
    const length = view.state.doc.length;
    const [anchor, head] = [field.selectionStart, field.selectionEnd].map((at) => Math.min(at, length));
    view.dispatch({ selection: { anchor, head } });
    view.focus();
  }
}
