// @ts-check
// The editor: CodeMirror on one file of the run's tree.
//
// The worker has the files. Every edit goes there at once, and this shows the view that comes back.
import { Annotation, Compartment, EditorState } from "@codemirror/state";
import { EditorView, keymap } from "@codemirror/view";
import { Banner } from "./banner.js";
import { callouts, showCallouts } from "./callouts.js";
import { keepCursorInView } from "./cursor-in-view.js";
import { changeTo, textLike, textWithLastEnding, withoutLastEnding } from "./document.js";
import { make } from "./dom.js";
import { basics, commonKeys, manifestSupport, searchPhrases } from "./extensions.js";
import { fieldLinks } from "./fields.js";
import { Rendering } from "./folder.js";
import { decode, isArchive, isBinary, readFolder } from "./folder-files.js";
import { Header } from "./header.js";
import { isSource, syntaxOf, typedPath } from "./languages.js";
import { showApplied } from "./mistakes.js";
import { asking, offsetOf } from "./model.js";
import { Programs } from "./programs.js";
import { replaceLines } from "./replace-lines.js";
import { SceneLink, sceneMarks } from "./scene.js";
import { isSystemFile } from "./system-files.js";
import { explainTab, releaseTab } from "./tab-focus.js";
import { Tree } from "./tree.js";
import { wrapsSentences } from "./wrapping.js";
// @ts-expect-error The bundler imports style sheets as text.
import style from "./editor.css";
// @ts-expect-error The bundler imports style sheets as text.
import folderStyle from "./folder.css";

export { page } from "./pager.js";

/** A larger file isn't even read. The worker has a lower limit for everything but run files. */
const FILE_BYTES_MAX = 64 * 1024 * 1024;
/** How much text stays visible around a change from outside the editor. */
const CHANGE_MARGIN_PX = 100;

/**
 * `ShownFile` and `FileView` in `crates/model/protocol/src/files.rs`, and `ScriptState` in `web/src/places/files.rs`.
 * @typedef {{path: string, text: string, saved?: string, has_conflict?: boolean, is_locked?: boolean, is_markdown?: boolean, download?: string, folder?: string,
 *   is_scene?: boolean, program?: {vim: boolean, command?: number, rc?: string, commands?: string[]}, callouts?: import("./callouts.js").Callout[]}} ShownFile
 * @typedef {{tabs: {path: string, is_edited: boolean}[], file?: ShownFile, revision: number, last_edit: number, cursor?: {number: number, line: number}}} FileView
 * @typedef {{files: FileView, run: number, problems: import("./mistakes.js").Problem[], language: string, cursor?: {number: number, line: number},
 *   scene_mistakes?: import("./mistakes.js").Problem[], clicked_part?: {number: number, part: string}}} PageState
 */

/**
 * @typedef {object} PageLink
 * @property {HTMLElement} host The element that gets the editor in its shadow DOM.
 * @property {PageState} state
 * @property {(request: object | string) => void} request Sends the page a `ScriptRequest`.
 * @property {(id: string) => string} message Returns interface text with its placeholders.
 * @property {() => Worker} worker
 */

/** Marks a change that the worker already has. @type {import("@codemirror/state").AnnotationType<boolean>} */
const fromWorker = Annotation.define();
const keySlot = new Compartment();
const lockSlot = new Compartment();

/** @type {WeakMap<HTMLElement, Editor>} */
const editors = new WeakMap();

/**
 * Shows the page's state in its editor, which is created on the first call.
 * @param {PageLink} link
 */
export function show(link) {
  const editor = editors.get(link.host) ?? new Editor(link);
  editors.set(link.host, editor);
  editor.update(link.state);
  return editor;
}

export class Editor {
  /** The file in front, with the edits that the worker hasn't confirmed yet. @type {ShownFile} */
  file = { path: "", text: "" };
  /** The states of the other tabs, with their cursors and undo histories. @type {Map<string, EditorState>} */
  states = new Map();
  /** @type {Map<string, string>} */
  messages = new Map();
  /** The number of the last edit, until the worker has confirmed it. */
  pendingEdit = 0;
  /** Whether the file was saved before the worker confirmed the last edit. */
  hasPendingSave = false;
  /** The keys and the lock that CodeMirror is configured with. */
  mode = "";
  /** The errors of the last apply, as JSON. */
  problems = "[]";
  /** The number of the last cursor request that was followed. */
  cursorRequest = 0;
  /** The same for the worker's requests, which it numbers anew in each run. */
  objectCursorRequest = 0;

  /** @param {PageLink} link */
  constructor(link) {
    const { host } = link;
    const hadFocus = document.activeElement === host;
    this.link = link;
    this.state = link.state;
    /** @type {(request: object | string) => Promise<any>} */
    this.ask = asking(link.worker);

    this.root = host.attachShadow({ mode: "open" });
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(style + folderStyle);
    this.root.adoptedStyleSheets = [sheet];

    this.view = new EditorView({ root: this.root, extensions: EditorView.editable.of(false) });
    this.programs = new Programs(this);
    this.header = new Header(this);
    this.banner = new Banner(this);
    this.tree = new Tree(this);
    this.rendering = new Rendering(this);
    this.scene = new SceneLink(this);
    const panes = make("div", { className: "panes" }, this.tree.dom, this.view.dom, this.rendering.dom);
    this.root.append(this.header.dom, this.banner.dom, make("div", { className: "body" }, panes), this.rendering.status, this.programs.line);

    releaseTab(this.view);
    explainTab(this.view, () => this.message("web-editor-keys"));
    keepCursorInView(this.view);
    // The page focuses the host, whose negative tab index would make Tab skip everything inside it.
    host.removeAttribute("tabindex");
    host.focus = () => this.view.focus();
    Object.defineProperty(host, "value", { get: () => this.file.text });
    this.takesFocus = hadFocus;
    host.parentElement?.addEventListener("click", ({ target }) => {
      if (target instanceof HTMLElement && target.dataset.line) this.goTo(Number(target.dataset.line), Number(target.dataset.column));
    });
  }

  /**
   * Returns interface text in the page's language.
   * @param {string} id
   * @param {Record<string, string | number>} [values]
   */
  message(id, values = {}) {
    const text = this.messages.get(id) ?? this.link.message(id);
    this.messages.set(id, text);
    return text.replaceAll(/\{(\w+)\}/g, (_, name) => String(values[name]));
  }

  /** @param {object} command A `FileCommand`. */
  send(command) {
    this.link.request({ Files: command });
  }

  /** @param {PageState} state */
  update(state) {
    const { file = { path: "", text: "" }, last_edit } = state.files;
    const isOtherRun = state.run !== this.state.run || !file.path;
    if (state.language !== this.state.language) this.messages.clear();
    this.state = state;

    // A view from before the last keystroke would undo it.
    if (this.pendingEdit > last_edit && !isOtherRun) return;
    this.pendingEdit = 0;

    // The view that confirms an edit can be older than the save that followed it.
    const keepsSave = this.hasPendingSave && !isOtherRun && file.path === this.file.path;
    this.hasPendingSave = false;

    this.showFile(keepsSave ? { ...file, saved: this.file.saved } : file, isOtherRun);
    for (const part of [this.header, this.banner, this.tree, this.rendering, this.programs, this.scene]) part.draw();

    const problems = JSON.stringify(state.problems);
    if (problems !== this.problems && !file.folder && !isSource(file.path)) showApplied(this.view, state.problems);
    this.problems = problems;

    if (state.cursor && state.cursor.number !== this.cursorRequest) {
      this.cursorRequest = state.cursor.number;
      this.goTo(state.cursor.line, 1, "center");
    }

    if (isOtherRun) this.objectCursorRequest = 0;
    if (state.files.cursor && state.files.cursor.number !== this.objectCursorRequest) {
      this.objectCursorRequest = state.files.cursor.number;
      this.goTo(state.files.cursor.line, 1, "center");
    }

    if (this.takesFocus && file.path) {
      this.takesFocus = false;
      this.view.focus();
    }
    this.programs.announceReady();
  }

  /**
   * @param {ShownFile} file
   * @param {boolean} isOtherRun
   */
  showFile(file, isOtherRun) {
    const previous = this.file;
    // After a rejected change, `kubectl edit` opens the same file again, with the errors at its top.
    const isReopened = this.programs.editsObject && file.text !== previous.text;
    const isNewProgram = file.program?.command !== undefined && (isReopened || file.program.command !== previous.program?.command);
    this.file = { ...file };

    if (isOtherRun || isNewProgram || file.path !== previous.path) {
      this.programs.commandLine.close();
      this.states.set(previous.path, this.view.state);
      for (const path of this.states.keys()) {
        if (isOtherRun || !this.state.files.tabs.some((tab) => tab.path === path)) this.states.delete(path);
      }
      this.view.setState((!isNewProgram && this.states.get(file.path)) || this.createState(this.shownText));
      this.view.dispatch({ scrollIntoView: true });
      this.mode = "";
      // Whoever starts an editor is editing from the first key.
      if (isNewProgram) this.view.setTabFocusMode(false);
    }

    this.showText();
    showCallouts(this.view, file.callouts ?? []);
    this.configure();
  }

  get shownText() {
    const { text, program } = this.file;
    if (isBinary(text)) return this.message("editor-binary-file");
    return program?.vim ? withoutLastEnding(text) : text;
  }

  /** Brings the document up to date with the file. */
  showText() {
    const changes = changeTo(this.view.state, this.shownText);
    if (!changes) return;

    // A question about a match would replace the wrong text.
    if (this.programs.commandLine.question?.choices) this.programs.commandLine.cancel();
    // Show what a command or a lesson's solution has changed, unless the user is working in the text.
    const effects = this.view.hasFocus ? [] : EditorView.scrollIntoView(this.view.state.doc.lineAt(changes.from).from, { yMargin: CHANGE_MARGIN_PX });
    this.view.dispatch({ changes, effects, annotations: fromWorker.of(true) });
  }

  /**
   * Replaces the text of the file in front.
   * @param {string} text
   */
  setText(text) {
    this.sendEdit(text);
    this.showText();
  }

  /** Gives the file in front its keys, and locks it if it can't be edited. */
  configure() {
    const { path, text, program, is_locked } = this.file;
    const isLocked = !path || is_locked || isBinary(text);
    const mode = [this.programs.usesVim, JSON.stringify(program), isLocked].join();
    if (mode === this.mode) return;

    this.mode = mode;
    this.view.dispatch({ effects: [keySlot.reconfigure(this.programs.keys()), lockSlot.reconfigure(EditorState.readOnly.of(isLocked))] });
    this.programs.configured();
  }

  /** @param {string} doc */
  createState(doc) {
    const { path, folder } = this.file;
    const label = () => ({ "aria-label": folder || isSource(typedPath(this.file)) ? path : "YAML", "aria-description": this.message("web-editor-keys"), tabindex: "0" });
    const extensions = [
      keySlot.of([]),
      lockSlot.of([]),
      basics,
      callouts,
      sceneMarks,
      wrapsSentences(this),
      fieldLinks(this.link.host),
      syntaxOf(typedPath(this.file)),
      searchPhrases((id) => this.message(id)),
      // Vim's document lacks the last line ending, which is part of a block scalar's value.
      manifestSupport(path, (request) => this.ask("Compare" in request ? { Compare: { text: this.view.state.toText(this.file.text).toString() } } : request)),
      keymap.of([
        { key: "Mod-Enter", run: () => (void this.apply(), true) },
        { key: "Mod-s", run: () => (this.programs.save(), true) },
      ]),
      commonKeys,
      replaceLines,
      EditorView.contentAttributes.of(label),
      EditorView.updateListener.of((update) => this.changed(update)),
      EditorView.domEventHandlers({ dragover: (event) => event.preventDefault(), drop: (event) => this.dropped(event) }),
    ];
    return EditorState.create({ doc, extensions });
  }

  /** @param {import("@codemirror/view").ViewUpdate} update */
  changed({ docChanged, selectionSet, transactions, state }) {
    if (docChanged || selectionSet) this.programs.notify(docChanged ? "" : this.programs.notice);
    if (docChanged || selectionSet) this.scene.reportCursor(docChanged);
    if (!docChanged || transactions.some((transaction) => transaction.annotation(fromWorker))) return;

    const { text, program } = this.file;
    this.sendEdit(program?.vim ? textWithLastEnding(state, text) : textLike(state, text));
  }

  /** @param {string} text */
  sendEdit(text) {
    const { path, text: before } = this.file;
    this.file.text = text;
    this.pendingEdit = Math.max(this.pendingEdit, this.state.files.last_edit) + 1;
    this.send({ Edit: { path, before, text, number: this.pendingEdit } });
  }

  /** Applies the file in front, or what its folder renders. `kubectl edit` applies its own file, and a system file is only saved. */
  async apply() {
    const { path, text, folder } = this.file;
    if (isSystemFile(path)) return this.programs.isAwaited ? this.programs.finish() : void this.programs.save();
    if (!path || isSource(typedPath(this.file))) return;
    if (this.programs.editsObject && this.programs.isAwaited) return this.programs.finish();

    const yaml = folder ? (await this.rendering.render()).yaml : text;
    if (yaml === undefined) return;
    // Applying the same text again gives the same errors, and so no update.
    if (!folder && !this.pendingEdit) showApplied(this.view, this.state.problems);
    this.send({ Apply: path });
    this.link.request({ Apply: yaml });
  }

  /**
   * Moves the cursor to a 1-based position.
   * @param {number} line
   * @param {number} column
   * @param {"nearest" | "center"} [y] Where the line ends up in the pane.
   */
  goTo(line, column, y = "nearest") {
    const anchor = offsetOf(this.view.state.doc, line, column);
    this.view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y }) });
    this.view.focus();
  }

  /** @param {DragEvent} event */
  dropped(event) {
    const files = [...(event.dataTransfer?.files ?? [])];
    void this.openFiles(files);
    return files.length > 0;
  }

  /** @param {File[]} files */
  async openFiles(files) {
    /** @type {[name: string, text: string][]} */
    const uploads = [];
    for (const file of files) {
      const { name, size } = file;
      if (isArchive(name)) await this.openFolder([file]);
      else if (size > FILE_BYTES_MAX) this.link.request({ Notify: this.message("editor-file-too-large", { name }) });
      else uploads.push([name, decode(await file.arrayBuffer())]);
    }

    if (files.length > 1) this.send({ UploadAll: uploads });
    else for (const [name, text] of uploads) this.send({ Upload: { name, text } });
  }

  /** @param {(File | FileSystemEntry)[]} sources */
  async openFolder(sources) {
    const { folder, unreadable = [] } = (await readFolder(sources)) ?? {};
    if (!folder) return this.link.request({ Notify: this.message("editor-folder-too-large") });

    this.send({ OpenFolder: folder });
    this.link.request("Show");
    if (unreadable.length > 0) this.link.request({ Notify: this.message("editor-folder-unreadable", { count: unreadable.length, path: unreadable[0] }) });
  }
}
