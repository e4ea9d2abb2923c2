// @ts-check
// The manifests that an opened chart, kustomization or folder renders, beside the file that is being edited.
import { EditorState } from "@codemirror/state";
import { EditorView } from "@codemirror/view";
import { changeTo } from "./document.js";
import { button, make } from "./dom.js";
import { basics, commonKeys } from "./extensions.js";
import { isSource, typedPath, yamlSyntax } from "./languages.js";

const RENDER_AFTER_MS = 200;

/** @typedef {{yaml?: string, status: string, file: string, line: number}} Rendered */

export class Rendering {
  dom = make("div", { className: "output", hidden: true });
  status = make("p", { className: "status", role: "status", hidden: true });
  /** Exists only while a folder's file is in front. @type {EditorView | undefined} */
  view;
  /** Where the cursor goes once that file is in front. @type {{path: string, line: number} | undefined} */
  target;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  timer;

  /** @param {import("./editor.js").Editor} editor */
  constructor(editor) {
    this.editor = editor;
  }

  draw() {
    const { editor } = this;
    const { path, folder } = editor.file;
    const isHidden = !folder || isSource(typedPath(editor.file));
    this.dom.hidden = this.status.hidden = isHidden;
    clearTimeout(this.timer);
    if (isHidden) {
      this.view?.destroy();
      this.view = undefined;
      return;
    }

    const label = EditorView.contentAttributes.of(() => ({ "aria-label": editor.message("editor-rendered"), tabindex: "0" }));
    this.view ??= new EditorView({ root: editor.root, parent: this.dom, extensions: [basics, yamlSyntax, commonKeys, EditorState.readOnly.of(true), label] });
    this.timer = setTimeout(() => this.render(), RENDER_AFTER_MS);

    if (this.target?.path === path) {
      editor.goTo(this.target.line, 1);
      this.target = undefined;
    }
  }

  async render() {
    const { path, folder } = this.editor.file;
    /** @type {{Rendered: Rendered}} */
    const { Rendered: rendered } = await this.editor.ask({ RenderFolder: { path } });
    const { yaml, status, file, line } = rendered;

    const position = file && button(line ? `${file}:${line}` : file, () => this.goTo(`${folder}/${file}`, line));
    this.status.replaceChildren(position, status);
    for (const element of [this.dom, this.status]) element.classList.toggle("failed", yaml === undefined);

    if (yaml !== undefined) this.show(yaml);
    return rendered;
  }

  /**
   * Replaces only what differs, and scrolls to the effect of an edit.
   * @param {string} yaml
   */
  show(yaml) {
    const changes = this.view && changeTo(this.view.state, yaml);
    if (!this.view || !changes) return;

    const effects = EditorView.scrollIntoView(this.view.state.doc.lineAt(changes.from).from, { yMargin: 36 });
    this.view.dispatch({ changes, selection: { anchor: changes.from }, effects });
  }

  /**
   * @param {string} path
   * @param {number} line
   */
  goTo(path, line) {
    this.target = { path, line };
    this.editor.send({ Open: path });
    this.draw();
  }
}
