/**
 * A live Kubernetes cluster as a figure in any article:
 *
 *     <script defer src="https://orrery.example/embed/element.js"></script>
 *     <orrery-cluster show="service">Requests go to the Pods that are ready.</orrery-cluster>
 *
 * It is a picture until somebody touches it; then the cluster runs in a frame of its own. docs/teaching/embedding.md has all of it.
 */
import { explainSilentFrame } from "./frame-failure.js";
import { parseStageCounts, stageNames } from "./stage-names.js";

const VERSION = 1;
/** Where the page is whose figures these are. */
const HERE = new URL("../", import.meta.url);
/** What `cargo xtask build` puts in: the styles, and of each still picture its diagram, what it says and its scene's stages. */
const STYLE = "STYLE";
const STILLS = "STILLS";

/** A figure on the screen looks so often whether somebody can see it. */
const LOOK_MS = 400;
/** The frame's first message is sent before its `load` event, but may arrive this much later. */
const FIRST_MESSAGE_MS = 2_000;

/** The attributes that choose the panels and the keys. The frame gets each as a query parameter. */
const PANELS = ["terminal", "timeline", "lesson", "bare", "deck"];

const sheet = new CSSStyleSheet();
sheet.replaceSync(STYLE);

const PLAY = '<svg viewBox="0 0 16 16" width="16" height="16" aria-hidden="true"><path d="M4 1.5 14 8 4 14.5z"/></svg>';
const BODY = `
<div class="figure">
  <div class="still"><slot></slot><img alt="" decoding="async" hidden><p hidden></p></div>
  <div class="plinth"><span class="play">${PLAY}</span><span class="word">Click to run</span></div>
  <button type="button"></button>
  <a target="_blank">Open in Orrery</a>
</div>
<i></i>`;

/** Whether a colour is a light one. The browser reads it, in whatever way it is written. */
function isLight(colour) {
  const pen = document.createElement("canvas").getContext("2d", { willReadFrequently: true });
  pen.fillStyle = colour;
  pen.fillRect(0, 0, 1, 1);
  const [red, green, blue] = pen.getImageData(0, 0, 1, 1).data;
  return red * 0.3 + green * 0.6 + blue * 0.1 > 128;
}

/** Returns the name of the still image of a scene, such as `scene/9-labels`, if `src` gives that scene's number or name. */
function sceneStill(src) {
  const wanted = /^scene\/([^/]+)/.exec(src.toLowerCase())?.[1];
  return Object.keys(STILLS).find((name) => /^scene\/(\d+)-(.+)/.exec(name)?.slice(1).includes(wanted));
}

/** Returns what to do instead, if an element is given YAML as its content or as a file. */
function adviceForYaml({ src, textContent }) {
  const isYaml = src ? /\.ya?ml(\?|$)/i.test(src) : /^\s*apiVersion:/m.test(textContent);
  return isYaml ? 'A figure can\'t read YAML. Put the output of "orrery link FILE" in its src attribute.' : undefined;
}

/** Selects the palette of the inline stills in an element, as the build does for ours: by their address. */
function themeInlineStills(element, theme) {
  for (const image of element.querySelectorAll("img, source")) {
    const attribute = image.matches("img") ? "src" : "srcset";
    const [address, file] = /^(data:image\/svg\+xml[^#]*)(?:#dark)?$/.exec(image.getAttribute(attribute)) ?? [];
    const themed = theme === "dark" ? `${file}#dark` : file;
    if (file && themed !== address) image.setAttribute(attribute, themed);
  }
}

export class OrreryCluster extends HTMLElement {
  static observedAttributes = ["src", "scene", "stage", "stages", "show", "theme", ...PANELS];

  #root = this.attachShadow({ mode: "open" });
  #frame;
  /** Messages wait here until the figure listens; then there is no such list. */
  #early = [];
  /** The stage of the scene that was asked for last. */
  #stage;
  /** The stage that the reader has gone to since. */
  #readerStage;
  /** The number of stages of each step, once the frame has opened the scene. */
  #stageCounts;
  /** The stages, as the last `stages` event announced them. */
  #announcedStages;
  /** The last frame that has sent a message. */
  #heardFrame;
  /** Why the cluster didn't start. */
  #failure;
  #asked = 0;
  #waiting = new Map();
  #watchers = new Set();
  #hidden = false;
  #looks;
  #screen = new IntersectionObserver((entries) => {
    clearInterval(this.#looks);
    if (entries.at(-1).isIntersecting) this.#looks = setInterval(() => this.#look(), LOOK_MS);
  });

  constructor() {
    super();
    this.#root.adoptedStyleSheets = [sheet];
    this.#root.innerHTML = BODY;
    this.#part("button").addEventListener("click", () => {
      this.start();
      this.#frame?.focus();
    });
    // Without `defer`, the script runs before the parser has come to the element's content.
    this.#part("slot").addEventListener("slotchange", () => this.#draw());
    // Its colour is the article's: whenever that changes, by whatever means, this ends.
    this.#part("i").addEventListener("transitionend", () => this.#follow());
  }

  connectedCallback() {
    addEventListener("message", this);
    this.#screen.observe(this);
    this.#draw();
    this.#follow();
  }

  disconnectedCallback() {
    removeEventListener("message", this);
    this.#screen.disconnect();
    clearInterval(this.#looks);
    this.#end("the figure was removed from the page");
  }

  attributeChangedCallback(name, before, after) {
    if (name === "stage") return after === null || this.go(after);
    if (!this.isConnected || before === after) return;
    if (name === "stages") return this.#announceStages();
    if (name === "src" || name === "scene") this.#readerStage = this.#stageCounts = undefined;
    if (name !== "theme") this.#failure = undefined;
    if (name === "theme") this.#follow();
    else if (this.#frame && PANELS.includes(name)) {
      this.#end("the figure was restarted with other panels");
      this.start();
    } else if (this.#frame) this.load(this.src, { show: this.getAttribute("show") ?? "" }).catch(() => {});
    else this.#draw();
  }

  /** The cluster: what stands behind the # of a link to it. */
  get src() {
    if (this.hasAttribute("scene")) return `#scene/${this.getAttribute("scene").trim()}`;
    const [address, afterHash] = (this.getAttribute("src") ?? "").trim().split(/#(.*)/s);
    // The page's own address stands for the default cluster. Anything else is a fragment that has lost its #.
    const isPage = /^(https?:)?\/\/|(\/|\.html)(\?|$)/.test(address) && !/\.ya?ml(\?|$)/i.test(address);
    const fragment = afterHash ?? (isPage ? "" : address);
    return fragment && `#${fragment}`;
  }

  /** Whether the cluster runs in its place already. */
  get live() {
    return this.#part(".figure").classList.contains("live");
  }

  /** The stages of the scene, from the one at which it opens. Empty until they are known, and for a figure that failed. */
  get stageNames() {
    const counts = this.#stageCounts ?? STILLS[sceneStill(this.src.slice(1))]?.stages ?? parseStageCounts(this.getAttribute("stages"));
    return this.#failure ? [] : stageNames(counts, this.src);
  }

  /** The stage that the figure shows, or is going to. */
  get currentStage() {
    return this.#readerStage ?? this.#stage ?? this.stageNames[0];
  }

  /** Lets the cluster take the place of the picture. */
  start() {
    if (this.#frame) return;
    // The caller may be about to add a request, which has to be rejected too.
    if (adviceForYaml(this)) return queueMicrotask(() => this.#fail(adviceForYaml(this)));
    if (this.#failure) {
      this.#failure = undefined;
      this.#draw();
    }
    const query = new URLSearchParams({ embed: "", show: this.getAttribute("show") ?? "", theme: this.#theme });
    for (const panel of PANELS) if (this.hasAttribute(panel)) query.set(panel, "");
    this.#frame = document.createElement("iframe");
    this.#frame.allow = "clipboard-write";
    // A bare frame lies unseen over content that the reader is using.
    this.#frame.inert = this.hasAttribute("bare");
    if (this.hasAttribute("bare")) this.#stage ??= this.src.split("/").slice(2).join("/") || "1";
    const src = /^[1-9]\d*(\/[1-9]\d*)?$/.test(this.#stage) ? this.src.replace(/^(#scene\/[^/]+).*/s, `$1/${this.#stage}`) : this.src;
    this.#frame.src = new URL(`?${query}${src}`, HERE);
    this.#frame.title = this.#part("button").getAttribute("aria-label") ?? this.ariaLabel ?? "A live Kubernetes cluster";
    this.#frame.addEventListener("load", ({ target }) => setTimeout(() => this.#checkFrame(target), FIRST_MESSAGE_MS), { once: true });
    this.#part(".word").textContent = "Loading…";
    this.#part(".figure").append(this.#frame);
  }

  /** Opens another cluster, and another diagram of it. */
  load(src, { show = "" } = {}) {
    return this.#ask({ do: "load", src, show });
  }

  /** Goes to a stage of the scene, or starts its task. This doesn't start the figure. */
  go(stage, { play = false, resume = false } = {}) {
    this.#stage = String(stage);
    this.#readerStage = undefined;
    const arrangement = this.querySelector("[data-arrangement]")?.dataset.arrangement;
    if (!this.#early) return this.#post({ do: "go", stage: this.#stage, play, resume, arrangement });

    for (const { id } of this.#early.filter((message) => message.do === "press")) this.#settle(id, undefined, "the figure has gone to another stage");
    this.#early = this.#early.filter((message) => message.do !== "press");
  }

  /** Presses the handle with this accessible name, at the end of the stage. */
  press(label) {
    return this.#ask({ do: "press", label });
  }

  /** Goes to a stage of a story, and does its goal for the reader. */
  showMe(stage) {
    return this.#ask({ do: "show", stage: String(stage) });
  }

  /** Presses the button with this index in the goal of a story's stage, if that goal is open. */
  pressButton(stage, index) {
    return this.#ask({ do: "button", stage: String(stage), index });
  }

  /** Runs a command line; gives what it printed and its exit code. */
  run(line) {
    return this.#ask({ do: "run", line });
  }

  /** Shows a moment, in seconds of the cluster's time. */
  seek(at) {
    return this.#ask({ do: "seek", at });
  }

  /** Lets time pass. */
  play() {
    return this.#ask({ do: "play" });
  }

  /** Holds it. */
  pause() {
    return this.#ask({ do: "pause" });
  }

  /** Gives a link that opens this very moment, or that replays a story from the stage `from`. */
  async link({ from } = {}) {
    return (await this.#ask({ do: "link", from })).link;
  }

  /** Calls back whenever the state changes. Returns what ends that. */
  watch(hear) {
    this.#watchers.add(hear);
    if (this.#watchers.size === 1) this.#ask({ do: "watch", on: true }).catch(() => {});
    return () => {
      if (this.#watchers.delete(hear) && this.#watchers.size === 0 && this.#frame) this.#ask({ do: "watch", on: false }).catch(() => {});
    };
  }

  /** Hears the figure, and nobody else. */
  handleEvent({ source, origin, data }) {
    if (!this.#frame || source !== this.#frame.contentWindow || origin !== HERE.origin || data?.orrery !== VERSION) return;
    this.#heardFrame = this.#frame;
    const { here, still, live, leave, key, stages, stage, state, task, goal, ready, progress, id, done, refused } = data;
    if (here) {
      const early = this.#early ?? [];
      this.#early = undefined;
      this.#post({ do: "theme", theme: this.#theme });
      this.#post({ do: "hide", on: this.#hidden });
      if (this.#stage) this.go(this.#stage);
      early.forEach((message) => this.#post(message));
    } else if (live) {
      this.#frame.inert = false;
      this.#part(".figure").classList.add("live", "shown");
      this.dispatchEvent(new Event("live"));
    } else if (leave) this.#leave();
    else if (key) this.#passKey(key);
    else if (stages) {
      this.#stageCounts = stages;
      this.#announceStages();
    } else if (stage) {
      this.#readerStage = stage;
      this.dispatchEvent(new CustomEvent("stage", { detail: stage, bubbles: true }));
    } else if (state) this.#watchers.forEach((hear) => hear(state));
    else if (still) this.#part(".figure").classList.add("shown");
    else if (task) this.dispatchEvent(new CustomEvent("task", { detail: task }));
    else if (goal) this.dispatchEvent(new CustomEvent("goal", { detail: goal }));
    else if (ready) this.dispatchEvent(new CustomEvent("ready", { detail: ready }));
    else if (progress) this.dispatchEvent(new CustomEvent("progress", { detail: progress }));
    else if (this.#waiting.has(id)) this.#settle(id, done, refused);
    else if (refused && id === undefined) this.#refuse(refused);
  }

  /** Reports a failure that belongs to no request. */
  #refuse(reason) {
    // A bare figure leaves the message to its article. For an unknown scene, the frame lists the lecture's scenes itself.
    const isUnknownScene = /^#scene\/[^.]*$/.test(this.src) && !sceneStill(this.src.slice(1));
    if (this.#early && !this.hasAttribute("bare") && !isUnknownScene) this.#fail(reason);
    this.dispatchEvent(new CustomEvent("refused", { detail: reason }));
  }

  /** Reports a frame that has loaded something other than Orrery's page, such as the browser's error page. */
  async #checkFrame(frame) {
    const isSilent = () => frame === this.#frame && frame !== this.#heardFrame;
    const reason = isSilent() && (await explainSilentFrame(HERE));
    if (isSilent()) this.#refuse(reason);
  }

  #announceStages() {
    const names = this.stageNames;
    if (!this.isConnected || String(names) === this.#announcedStages) return;
    this.#announcedStages = String(names);
    this.dispatchEvent(new CustomEvent("stages", { detail: names, bubbles: true }));
  }

  /** Gives the slides a key that was pressed in the frame, and the focus for those that follow. */
  #passKey(key) {
    this.#frame.blur();
    window.focus();
    for (const type of ["keydown", "keyup"]) this.dispatchEvent(new KeyboardEvent(type, { ...key, bubbles: true, cancelable: true, composed: true }));
  }

  /** Moves the focus behind the frame, so that Tab continues in the article. A bare figure holds no keys. */
  #leave() {
    if (this.hasAttribute("bare")) return;
    const end = this.#part("i");
    // From an element with a negative index, Chromium's Tab returns to the first control of the shadow tree.
    end.tabIndex = 0;
    end.addEventListener("blur", () => end.removeAttribute("tabindex"), { once: true });
    end.focus({ preventScroll: true });
  }

  /** Shows why the cluster didn't start, because the frame's default cluster would pass for it. */
  #fail(reason) {
    this.#failure = reason;
    this.#end(reason);
    this.#part(".word").textContent = "Click to run";
    this.#draw();
  }

  #settle(id, done, refused) {
    const { resolve, reject } = this.#waiting.get(id);
    this.#waiting.delete(id);
    if (refused) reject(new Error(refused));
    else resolve(done);
  }

  #part(selector) {
    return this.#root.querySelector(selector);
  }

  #post(message) {
    this.#frame?.contentWindow?.postMessage({ orrery: VERSION, ...message }, HERE.origin);
  }

  #ask(message) {
    this.start();
    const id = ++this.#asked;
    return new Promise((resolve, reject) => {
      this.#waiting.set(id, { resolve, reject });
      if (this.#early) this.#early.push({ ...message, id });
      else this.#post({ ...message, id });
    });
  }

  #end(reason) {
    this.#frame?.remove();
    this.#frame = undefined;
    this.#early = [];
    this.#part(".figure").classList.remove("live", "shown");
    this.#waiting.forEach(({ reject }) => reject(new Error(reason)));
    this.#waiting.clear();
  }

  get #theme() {
    return this.#part(".figure").dataset.theme;
  }

  /** Whether it's the author's own scene, which only the simulator can draw. Its clock stops at the end of the first stage. */
  get #lacksPicture() {
    return /^#scene\/\d+\./.test(this.src) && !this.hasAttribute("bare") && !this.querySelector("img, picture, svg");
  }

  /** Starts what is to run as soon as it is seen, and tells the figure when it is hidden: on another slide, for instance. */
  #look() {
    const hidden = !(this.checkVisibility?.({ opacityProperty: true, visibilityProperty: true }) ?? this.getClientRects().length);
    if (!hidden && !this.#failure && (this.hasAttribute("live") || this.#lacksPicture)) this.start();
    if (hidden === this.#hidden) return;
    this.#hidden = hidden;
    if (!this.#early) this.#post({ do: "hide", on: hidden });
  }

  /** Takes the palette that is asked for, else that of the article. */
  #follow() {
    const wish = this.getAttribute("theme")?.toLowerCase();
    const theme = ["light", "dark"].includes(wish) ? wish : isLight(getComputedStyle(this).color) ? "dark" : "light";
    if (theme === this.#theme) return;
    this.#part(".figure").dataset.theme = theme;
    if (!this.#early) this.#post({ do: "theme", theme });
    this.#draw();
  }

  /** The still picture: the article's own, else ours of this cluster, else its words. */
  #draw() {
    this.#announceStages();
    if (this.hasAttribute("bare")) return void (this.#part("slot").hidden = false);
    const [src, show] = [this.src.slice(1), this.getAttribute("show") ?? ""];
    const [name] = /^lesson\/[^/]+/.exec(src) ?? [src ? sceneStill(src) : show || "cluster"];
    const still = STILLS[name];
    const failure = this.#failure ?? adviceForYaml(this);
    const isOurs = !failure && still && (!show || still.show === show);
    const own = !failure && this.querySelector("img, picture, svg");
    const subject = src.startsWith("scene/") ? "A scene in a Kubernetes cluster" : "A Kubernetes cluster";
    const words = failure || this.textContent.trim() || this.querySelector("img")?.alt || (isOurs ? still.says : subject);
    const [slot, image, text] = ["slot", "img", "p"].map((part) => this.#part(part));
    slot.hidden = !own;
    image.hidden = Boolean(own) || !isOurs;
    text.hidden = Boolean(own) || isOurs;
    text.textContent = words;
    this.#part(".figure").classList.toggle("failed", Boolean(failure));
    themeInlineStills(this, this.#theme);
    // One file has both palettes; its address chooses.
    if (!image.hidden) image.src = new URL(`embed/still/${name.replace("/", "-")}.svg${this.#theme === "dark" ? "#dark" : ""}`, HERE);
    image.alt = words;
    this.#part("button").setAttribute("aria-label", `Run this figure: ${words}`);
    this.#part("a").href = new URL(this.hasAttribute("scene") ? this.src : `?show=${encodeURIComponent(show)}${this.src}`, HERE);
  }
}

// A page may have the script once for each figure.
if (!customElements.get("orrery-cluster")) customElements.define("orrery-cluster", OrreryCluster);
