// @ts-check
// The editor's header: the open files as tabs, Apply, Present or Save, and the file menu.
import { openSearchPanel } from "@codemirror/search";
import { button, make } from "./dom.js";
import { isBinary } from "./folder-files.js";
import { isSource, typedPath } from "./languages.js";
import { isSystemFile } from "./system-files.js";

const SHORTCUT = /Mac|iP/.test(navigator.platform) ? "⌘↩" : "Ctrl+Enter";
const MENU_WIDTH = 230;
/** The least distance between the menu and an edge of the window. */
const MENU_MARGIN = 4;

/** @param {string} path */
const fileName = (path) => path.slice(path.lastIndexOf("/") + 1);

export class Header {
  tabs = make("div", { className: "tabs", role: "tablist" });
  /** A dialog, because the oldest supported browsers have no other way into the top layer. */
  menu = make("dialog", { className: "menu", tabIndex: -1 });
  /** What the header shows, as JSON. Redrawing it needlessly would swallow clicks. */
  drawn = "";
  /** The tab of the file in front. @type {HTMLElement | undefined} */
  front;

  /** @param {import("./editor.js").Editor} editor */
  constructor(editor) {
    this.editor = editor;
    this.apply = button("", () => editor.apply(), { className: "primary" });
    this.copyLink = button("", () => editor.send({ LinkScene: editor.file.path }));
    this.exit = button("", () => editor.programs.finish());
    this.more = button("⋯", () => this.openMenu(), { className: "more", ariaHasPopup: "dialog" });
    this.dom = make("div", { className: "files" }, this.tabs, this.exit, this.copyLink, this.apply, this.more, this.menu);
    // The pane can get its size after the tabs are drawn.
    new ResizeObserver(() => this.scrollToFront()).observe(this.tabs);

    // A click on the backdrop has the dialog as its target.
    this.menu.onclick = ({ target }) => target === this.menu && this.menu.close();
    // The page's shortcuts, such as Escape, don't apply in the menu.
    this.menu.onkeydown = (event) => event.stopPropagation();
  }

  draw() {
    const { editor } = this;
    const { file, state, programs } = editor;
    const saves = isSystemFile(file.path);
    const saveLabel = programs.isAwaited ? "editor-exit" : "editor-save";
    const applyLabel = file.is_scene ? "web-editor-present" : "web-editor-apply";
    const primaryLabel = saves ? saveLabel : applyLabel;
    this.copyLink.hidden = !file.is_scene;
    this.apply.hidden = isSource(typedPath(file)) && !saves;
    this.exit.hidden = !programs.isAwaited || programs.usesVim || programs.editsObject || saves;

    const tabs = state.files.tabs.length > 0 ? state.files.tabs : [{ path: file.path || editor.message("web-loading"), is_edited: false }];
    const drawn = JSON.stringify([tabs, file.path, state.language, primaryLabel]);
    if (drawn === this.drawn) return;
    this.drawn = drawn;

    this.tabs.ariaLabel = editor.message("web-editor-files");
    this.copyLink.textContent = editor.message("present-copy-link");
    this.exit.textContent = editor.message("editor-exit");
    this.menu.ariaLabel = this.more.ariaLabel = this.more.title = editor.message("editor-menu");
    this.apply.replaceChildren(editor.message(primaryLabel), make("kbd", { ariaHidden: "true" }, SHORTCUT));

    const hadFocus = this.tabs.matches(":focus-within");
    const buttons = tabs.map((tab) => this.tab(tab));
    this.tabs.replaceChildren(...buttons);

    this.front = buttons.find((tab) => tab.ariaSelected === "true");
    this.scrollToFront();
    if (hadFocus) this.front?.focus();
  }

  /** Centers the tab in front, so that its neighbors show on both sides. */
  scrollToFront() {
    const { front, tabs } = this;
    if (front) tabs.scrollLeft = front.offsetLeft - tabs.offsetLeft - (tabs.clientWidth - front.offsetWidth) / 2;
  }

  /** @param {{path: string, is_edited: boolean}} tab */
  tab({ path, is_edited }) {
    const { editor } = this;
    const isFront = path === editor.file.path || !editor.file.path;
    const tab = button("", () => isFront || editor.send({ Open: path }), {
      role: "tab",
      ariaSelected: String(isFront),
      className: is_edited ? "edited" : "",
      title: is_edited ? `${path}\n${editor.message("editor-unapplied")}` : path,
    });
    tab.append(make("span", {}, fileName(path)));
    return tab;
  }

  openMenu() {
    const { editor } = this;
    const { file, programs, tree } = editor;
    const { path, folder } = file;
    const isOpen = editor.state.files.tabs.length > 0;

    /** @type {(label: string, action: () => unknown, properties?: {disabled?: boolean, ariaPressed?: string}) => HTMLElement} */
    const item = (label, action, properties) => button(label, () => (this.closeMenu(), action()), properties);
    /** @type {(name: string, command: object) => () => unknown} */
    const discarding = (name, command) => () => confirm(editor.message("editor-confirm-discard", { name })) && editor.send(command);
    const close = () => (isOpen ? editor.send({ Close: path }) : dispatchEvent(new Event("orrery-editor-closed")));

    this.menu.replaceChildren(
      this.templates(),
      item(editor.message("web-editor-open"), () => choose({ multiple: true }, (files) => editor.openFiles(files))),
      item(editor.message("editor-open-folder"), () => choose({ webkitdirectory: true }, (files) => editor.openFolder(files))),
      item(editor.message("web-editor-download"), () => download(file), { disabled: isBinary(file.text) }),
      make("hr", {}),
      item(editor.message("editor-search"), () => openSearchPanel(editor.view)),
      item(editor.message("editor-all-files"), () => tree.toggle(), { ariaPressed: String(tree.isShown) }),
      item(editor.message("editor-vim"), () => programs.toggleVim(), { ariaPressed: String(programs.usesVim) }),
      make("hr", {}),
      item(editor.message("editor-discard"), discarding(path, { Discard: path }), { disabled: !isOpen || !programs.isModified() }),
      item(editor.message("web-editor-close", { name: fileName(path) }), close),
      folder ? item(editor.message("editor-remove-folder", { name: folder }), discarding(folder, { RemoveFolder: folder })) : "",
    );

    this.menu.style.width = `${MENU_WIDTH}px`;
    this.menu.showModal();
    this.placeMenu();
    // In the list of templates, which would get focus, an arrow key starts a new file.
    this.menu.focus();
  }

  /** Puts the menu on the side of its button that has more space, or beside the button if that isn't enough. */
  placeMenu() {
    const button = this.more.getBoundingClientRect();
    const height = this.menu.offsetHeight;
    const wanted = button.top > innerHeight / 2 ? button.top - height : button.bottom;
    const top = Math.max(Math.min(wanted, innerHeight - height - MENU_MARGIN), MENU_MARGIN);
    const right = top === wanted ? button.right : button.left;
    const left = Math.max(right - MENU_WIDTH, MENU_MARGIN);
    this.menu.style.inset = `${top}px auto auto ${left}px`;
  }

  closeMenu() {
    this.menu.close();
    this.editor.view.focus();
  }

  /** Returns the list that starts a new file, empty or from a template. */
  templates() {
    const { editor } = this;
    const list = make("select", { ariaLabel: editor.message("web-editor-new-file") });
    list.append(new Option(editor.message("web-editor-new")), new Option(editor.message("editor-empty-file"), ""));
    list.onchange = () => {
      this.closeMenu();
      editor.send({ Add: { name: "", text: list.value } });
    };

    void editor.ask("Templates").then(({ Templates }) => {
      for (const { kind, about, text } of Templates) list.append(make("option", { value: text, title: about }, kind));
    });
    return list;
  }
}

/**
 * Opens the browser's file chooser.
 * @param {{multiple?: boolean, webkitdirectory?: boolean}} properties
 * @param {(files: File[]) => unknown} open
 */
function choose(properties, open) {
  const input = make("input", { type: "file", ...properties });
  input.onchange = () => open([...(input.files ?? [])]);
  input.click();
}

/** @param {import("./editor.js").ShownFile} file */
function download({ path, text }) {
  const href = URL.createObjectURL(new Blob([text], { type: "application/octet-stream" }));
  make("a", { href, download: fileName(path) }).click();
  setTimeout(() => URL.revokeObjectURL(href));
}
