// @ts-check
// A chart, kustomization or folder in the editor: its file tree, one of its files, and the rendered manifests.
import { EditorState } from "@codemirror/state";
import { EditorView } from "@codemirror/view";
import { isBinary, saveFolder } from "./folder-files.js";
import { releaseTab } from "./tab-focus.js";

const RENDER_AFTER_MS = 200;

/**
 * @typedef {import("./folder-files.js").FolderFiles} FolderFiles
 * @typedef {{yaml?: string, status: string, file: string, line: number}} Rendered
 */

/**
 * What the editor provides.
 * @typedef {object} Context
 * @property {HTMLTextAreaElement} field The page's field, through which the Apply button signals.
 * @property {HTMLElement} host The element that has the editor in its shadow DOM.
 * @property {import("@codemirror/state").Extension} extensions Highlighting, search and keys.
 * @property {(request: object) => Promise<any>} ask Sends a request to the worker.
 * @property {(yaml: string) => void} apply
 * @property {(id: string) => string} message
 */

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Partial<HTMLElementTagNameMap[Tag]>} properties
 * @param {...Node} children
 */
function make(tag, properties, ...children) {
  const element = Object.assign(document.createElement(tag), properties);
  element.append(...children);
  return element;
}

/** @param {() => void} onclick */
const button = (onclick) => make("button", { type: "button", onclick });

export class Folder {
  name = "";
  /** @type {Map<string, string>} */
  files = new Map();
  /** The state of each file that has been shown, which keeps its undo history. @type {Map<string, EditorState>} */
  states = new Map();
  /** @type {Map<string, HTMLButtonElement>} */
  entries = new Map();
  path = "";
  /** The latest rendering. @type {Promise<Rendered> | undefined} */
  rendering;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  timer;
  tree = make("nav", { className: "tree" });
  status = make("p", { className: "status", role: "status" });
  title = make("strong", {});
  buttons = {
    /** Returns to the folder from the editor's other files. */
    show: button(() => this.show(true)),
    hide: button(() => this.show(false)),
    download: button(() => this.download()),
    close: button(() => this.close()),
  };

  /**
   * @param {ShadowRoot} root
   * @param {Context} context
   */
  constructor(root, context) {
    this.context = context;
    this.source = new EditorView({ root });
    const labeled = EditorView.contentAttributes.of(() => ({ "aria-label": context.message("editor-rendered") }));
    this.outputExtensions = [context.extensions, EditorState.readOnly.of(true), labeled];
    this.output = new EditorView({ root, extensions: this.outputExtensions });
    releaseTab(this.source);
    const { show, hide, download, close } = this.buttons;
    show.hidden = true;
    close.textContent = "×";
    this.bar = make("div", { className: "files" }, this.title, download, hide, close);
    this.result = make("div", { className: "output" }, this.output.dom);
    this.dom = make("div", { className: "folder" }, this.bar, make("div", { className: "panes" }, this.tree, this.source.dom, this.result), this.status);
    context.field.parentElement?.addEventListener("finish", (event) => this.isShown && this.apply(event), { capture: true });
  }

  get isShown() {
    return this.context.field.hasAttribute("data-folder");
  }

  /**
   * Switches between the folder and the editor's other files.
   * @param {boolean} isShown
   */
  show(isShown) {
    const { field, host, message } = this.context;
    const { show, hide, download, close } = this.buttons;
    field.toggleAttribute("data-folder", isShown);
    host.classList.toggle("shows-folder", isShown);
    show.hidden = this.files.size === 0;
    show.textContent = `${this.name}/`;
    hide.textContent = message("editor-other-files");
    download.textContent = message("web-editor-download");
    close.ariaLabel = message("web-editor-close").replace("{name}", () => this.name);
    this.tree.ariaLabel = message("web-editor-files");
    if (isShown) this.source.focus();
    else if (host.shadowRoot?.activeElement) field.focus();
  }

  /**
   * Opens files, or says why it can't. A folder that is already open stays in that case.
   * @param {FolderFiles | undefined} dropped `undefined` if there were too many.
   * @param {boolean} [isShown] Whether to show the folder, or only its tab.
   */
  async open(dropped, isShown = true) {
    const { Folder: opened, Rendered: failure } = dropped ? await this.context.ask({ OpenFolder: dropped }) : { Folder: null, Rendered: null };
    if (opened) {
      this.name = opened.folder.name;
      this.files = new Map(opened.folder.files);
      this.states.clear();
      this.path = "";
      this.output.setState(EditorState.create({ extensions: this.outputExtensions }));
      this.drawTree();
    }
    this.dom.classList.toggle("empty", this.files.size === 0);
    this.show(isShown);
    if (opened) this.choose(opened.first);
    else this.report(failure ?? { status: this.context.message("editor-folder-too-large"), file: "", line: 0 });
  }

  close() {
    this.files.clear();
    this.title.textContent = "";
    this.render();
    this.show(false);
  }

  drawTree() {
    /** @type {Map<string, HTMLElement>} */
    const folders = new Map([["", this.tree]]);
    /** @type {(path: string) => HTMLElement} */
    const parentOf = (path) => {
      const own = path.slice(0, Math.max(path.lastIndexOf("/"), 0));
      const known = folders.get(own);
      if (known) return known;
      const details = make("details", { open: own === "templates" }, make("summary", { textContent: own.split("/").pop() ?? "" }));
      parentOf(own).append(details);
      folders.set(own, details);
      return details;
    };
    this.tree.replaceChildren();
    this.entries.clear();
    // A folder's own files come before its subfolders.
    for (const path of [...this.files.keys()].sort((a, b) => a.split("/").length - b.split("/").length)) {
      const entry = Object.assign(button(() => this.choose(path)), { textContent: path.split("/").pop(), title: path });
      parentOf(path).append(entry);
      this.entries.set(path, entry);
    }
  }

  /**
   * Shows a file.
   * @param {string} path
   * @param {number} [line] Where to put the cursor.
   */
  choose(path, line) {
    this.states.set(this.path, this.source.state);
    this.entries.get(this.path)?.removeAttribute("aria-current");
    this.path = path;
    const entry = this.entries.get(path);
    entry?.setAttribute("aria-current", "true");
    for (let parent = entry?.parentElement; parent instanceof HTMLDetailsElement; parent = parent.parentElement) parent.open = true;
    this.title.textContent = this.title.title = `${this.name}/${path}`;
    this.source.setState(this.states.get(path) ?? this.stateOf(path));
    if (line) {
      const { doc } = this.source.state;
      this.source.dispatch({ selection: { anchor: doc.line(Math.min(line, doc.lines)).from }, scrollIntoView: true });
      this.source.focus();
    }
    this.render();
  }

  /** @param {string} path */
  stateOf(path) {
    const text = this.files.get(path) ?? "";
    const edited = EditorView.updateListener.of(({ docChanged, state }) => {
      if (!docChanged) return;
      this.files.set(path, state.doc.toString());
      clearTimeout(this.timer);
      this.timer = setTimeout(() => this.render(), RENDER_AFTER_MS);
    });
    const labeled = EditorView.contentAttributes.of({ "aria-label": path });
    const doc = isBinary(text) ? this.context.message("editor-binary-file") : text;
    return EditorState.create({ doc, extensions: [this.context.extensions, labeled, edited, EditorState.readOnly.of(isBinary(text))] });
  }

  async render() {
    clearTimeout(this.timer);
    const request = { folder: { name: this.name, files: [...this.files] }, path: this.path };
    saveFolder(request.folder);
    const rendering = this.context.ask({ RenderFolder: request }).then((reply) => reply.Rendered);
    this.rendering = rendering;
    /** @type {Rendered} */
    const rendered = await rendering;
    if (this.rendering === rendering) this.report(rendered);
    return rendered;
  }

  /** @param {Rendered} rendered */
  report({ yaml, status, file, line }) {
    const failed = typeof yaml !== "string";
    this.dom.classList.toggle("failed", failed);
    this.status.textContent = status;
    if (this.files.has(file)) {
      const place = Object.assign(button(() => this.choose(file, line || 1)), { textContent: line ? `${file}:${line}` : file });
      this.status.prepend(place);
    }
    if (failed) return;
    // Replace only what differs, and scroll to the effect of an edit.
    const old = this.output.state.doc.toString();
    const text = yaml.replaceAll(/\r\n?/g, "\n");
    let [from, tail] = [0, 0];
    while (from < old.length && old[from] === text[from]) from++;
    while (tail < Math.min(old.length, text.length) - from && old.at(-1 - tail) === text.at(-1 - tail)) tail++;
    if (old === text) return;
    const changes = { from, to: old.length - tail, insert: text.slice(from, text.length - tail) };
    this.output.dispatch({ changes, selection: { anchor: from }, effects: EditorView.scrollIntoView(text.lastIndexOf("\n", from - 1) + 1, { yMargin: 36 }) });
  }

  /** @param {Event} event */
  async apply(event) {
    event.stopPropagation();
    const { yaml } = await this.render();
    if (yaml) this.context.apply(yaml);
  }

  download() {
    if (this.source.state.readOnly) return;
    const href = URL.createObjectURL(new Blob([this.files.get(this.path) ?? ""]));
    make("a", { href, download: this.path.split("/").pop() ?? "" }).click();
    setTimeout(() => URL.revokeObjectURL(href));
  }
}
