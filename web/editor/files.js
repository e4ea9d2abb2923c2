// The files that are open, as tabs. The browser keeps them, so that they are there after a reload.
import { isTransient } from "./programs.js";
import { textOf } from "./text.js";

const KEPT_AS = "orrery-files";
/** For each of them the name that it came with, if any. */
const NAMES_AS = "orrery-file-names";
/** A file that is too large to be a manifest is not opened; the API server takes 3 MiB. */
const FILE_BYTES_MAX = 3 * 1024 * 1024;
const ARCHIVE = /\.(tgz|gz|tar|zip)$/;

const make = (tag, properties, ...children) => {
  const element = Object.assign(document.createElement(tag), properties);
  element.append(...children);
  return element;
};

/** A file without a name is called after the first object in it. */
const nameOf = (text) => `${/^metadata:\s*(?:\n[ \t]+.*)*?\n[ \t]+name:\s*["']?([\w.-]+)/m.exec(text)?.[1] ?? "new"}.yaml`;

export class Files {
  /** `show` is called with the text of the file that comes to the front. */
  constructor(ask, messages, programs, show) {
    this.programs = programs;
    this.ask = ask;
    this.show = show;
    this.texts = kept(KEPT_AS);
    this.names = kept(NAMES_AS);
    this.front = -1;
    this.tabs = make("div", { className: "tabs", role: "tablist" });
    this.kinds = make("select", {}, make("option", { value: "" }));
    this.kinds.addEventListener("change", () => {
      this.open(this.templates[Number(this.kinds.value)].text, true);
      this.kinds.value = "";
    });
    const input = make("input", { type: "file", multiple: true, accept: ".yaml,.yml,.json,.txt,.tgz,.gz,.tar,.zip", hidden: true });
    const opens = (this.opens = make("button", { type: "button" }));
    opens.addEventListener("click", () => input.click());
    input.addEventListener("change", async () => {
      await (ARCHIVE.test(input.files[0]?.name) ? this.openFolder([input.files[0]]) : this.read([...input.files]));
      input.value = "";
    });
    const folderInput = make("input", { type: "file", webkitdirectory: true });
    this.opensFolder = make("button", { type: "button", className: "opens-folder", onclick: () => folderInput.click() });
    folderInput.addEventListener("change", async () => {
      await this.openFolder([...folderInput.files]);
      folderInput.value = "";
    });
    this.bar = make("div", { className: "files" }, this.tabs, this.kinds, opens, this.opensFolder, input);
    this.translate(messages);
    ask("Templates").then(({ Templates }) => {
      this.templates = Templates;
      const options = Templates.map(({ kind, about }, at) => make("option", { value: at, textContent: kind, title: about }));
      this.kinds.append(...options);
    });
  }

  /**
   * Labels the controls in the page's language.
   * @param {Record<string, string>} messages
   */
  translate(messages) {
    this.messages = messages;
    this.tabs.ariaLabel = messages["web-editor-files"];
    this.kinds.ariaLabel = messages["web-editor-new-file"];
    this.kinds.options[0].textContent = messages["web-editor-new"];
    this.opens.textContent = messages["web-editor-open"];
    this.opensFolder.textContent = messages["editor-open-folder"];
    if (this.front >= 0) this.draw();
  }

  /** Opens a text, in the place of the file of its name. What is kept from an earlier visit comes first, unless the text is new. */
  open(text, isNew, name = "") {
    let at = name ? this.texts.findIndex((_, at) => this.names[at] === name) : this.texts.indexOf(text);
    // What is kept from an earlier visit is not written over: it gives up its name.
    if (name && at >= 0 && this.front < 0 && text && text !== this.texts[at]) [this.names[at], at] = ["", -1];
    if (at < 0 && !isNew && this.texts.length > 0) at = this.texts.length - 1;
    else if (at < 0) this.names[(at = this.texts.push(text) - 1)] = name;
    else if (text) this.texts[at] = text;
    this.choose(at);
    this.keep();
  }

  name(at) {
    return this.names[at] || nameOf(this.texts[at]);
  }

  /** Opens files from the disk. */
  async read(files) {
    for (const file of files.filter(({ size }) => size <= FILE_BYTES_MAX)) {
      const { Text } = await this.ask({ Clean: { text: textOf(await file.arrayBuffer()) } });
      this.open(Text, true, file.name);
    }
  }

  choose(at) {
    this.front = at;
    this.show(this.texts[at]);
    this.draw();
  }

  close(at) {
    this.programs.end(this.names[at]);
    this.texts.splice(at, 1);
    this.names.splice(at, 1);
    if (this.texts.length === 0) this.texts.push("");
    this.choose(Math.min(this.front - (at < this.front ? 1 : 0), this.texts.length - 1));
    this.keep();
  }

  changed(text) {
    if (this.front < 0 || this.texts[this.front] === text) return;
    const before = nameOf(this.texts[this.front]);
    this.texts[this.front] = text;
    if (nameOf(text) !== before) this.draw();
    this.keep();
  }

  keep() {
    this.ask({ Files: this.texts.map((text, at) => [this.name(at), this.programs.visible(this.name(at), text)]) });
    const stays = (_, at) => !isTransient(this.names[at] ?? "");
    try {
      // A reload gets this tab's files, and a new tab those that were edited last.
      for (const storage of [sessionStorage, localStorage]) {
        storage.setItem(KEPT_AS, JSON.stringify(this.texts.filter(stays)));
        storage.setItem(NAMES_AS, JSON.stringify(this.texts.map((_, at) => this.names[at] ?? "").filter(stays)));
      }
    } catch {
      // A browser that keeps nothing, or no more: the files are there until the tab is closed.
    }
  }

  draw() {
    const tabs = this.texts.map((_, at) => {
      const [chosen, name] = [at === this.front, this.name(at)];
      const tab = make("button", { type: "button", role: "tab", ariaSelected: String(chosen), textContent: name, title: name });
      tab.addEventListener("click", () => this.choose(at));
      const close = make("button", { type: "button", className: "close", ariaLabel: this.messages["web-editor-close"].replace("{name}", () => name), textContent: "×" });
      close.addEventListener("click", () => this.close(at));
      return this.texts.length > 1 ? [tab, close] : [tab];
    });
    this.tabs.replaceChildren(...tabs.flat());
    this.tabs.scrollLeft = tabs[this.front][0].offsetLeft - this.tabs.offsetLeft;
  }
}

function kept(name) {
  try {
    const texts = JSON.parse(sessionStorage.getItem(name) ?? localStorage.getItem(name) ?? "[]");
    return Array.isArray(texts) ? texts.filter((text) => typeof text === "string") : [];
  } catch {
    return [];
  }
}
