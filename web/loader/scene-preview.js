// @ts-check
// Steps through the stills of the built-in scenes until the live page has drawn the same stage. `web/src/connection/handover.rs` is the other end.
import { finishAnimations } from "./animations.js";
import { choiceButtons, escaped, sceneFrame, stepButtons } from "./preview-markup.js";
import { QueuedTap, pressHandle } from "./queued-tap.js";

/**
 * @typedef {object} SceneStills A scene's file in `stills/`.
 * @property {string} title
 * @property {number} width The size of the pane that the stills were laid out for.
 * @property {number} height
 * @property {string} symbols
 * @property {{ text: string, why: string, right: boolean }[]} choices
 * @property {{ name: string, failure: boolean, stages: Stage[] }[]} steps
 */

/** @typedef {{ sentence: string, still: string, command: string, prediction: "ask" | "answer" | null }} Stage Its texts are HTML. */
/** @typedef {{ scene: number, step: number, stage: number }} Address The indexes start at 0. */

/** The index of the second lecture's first scene, as in `protocol::LECTURES`. */
const SECOND_LECTURE = 20;
/** The longest sentence that fits on one line, as in `protocol::StageOutline`. */
const LINE_CHARS_MAX = 88;
/** The size of the smallest text in a live diagram, less a rounding error. */
const TEXT_PX_MIN = 11.9;
/** @type {Record<string, number>} */
const KEY_DIRECTIONS = { PageDown: 1, ArrowRight: 1, PageUp: -1, ArrowLeft: -1 };

/**
 * Returns the stage of a built-in scene that a URL fragment names, like `SceneAddress::parse`. The stage need not exist.
 * @param {string} fragment
 * @param {string[]} names
 * @returns {Address | undefined}
 */
export function parseSceneAddress(fragment, names) {
  const [, name = "", step = "1", stage = "1"] = /^#scene\/([\w-]+?)(?:\/([1-9]\d*))?(?:\/([1-9]\d*))?[^a-zA-Z\d]*$/.exec(fragment) ?? [];
  const scene = /^\d+$/.test(name) ? Number(name) - 1 : names.indexOf(name.toLowerCase());
  return names[scene] ? { scene, step: Number(step) - 1, stage: Number(stage) - 1 } : undefined;
}

/** @param {Address} address */
function fragmentOf({ scene, step, stage }) {
  return `#scene/${scene + 1}` + `/${step + 1}/${stage + 1}`.replace(/(\/1)+$/, "");
}

/**
 * Returns the nearest stage that exists.
 * @param {Address} address
 * @param {SceneStills} stills
 */
function nearest(address, { steps }) {
  const step = Math.min(address.step, steps.length - 1);
  return { ...address, step, stage: Math.min(address.stage, steps[step].stages.length - 1) };
}

export class ScenePreview {
  /** @type {number[]} The choice that the reader has picked, by the scene's index. */
  picks = [];
  /** Whether another scene's stills are on their way. */
  isMoving = false;

  /**
   * @param {HTMLElement} root
   * @param {SceneStills} stills
   * @param {Address} address
   * @param {{ isEmbedded: boolean, names: string[], load: (scene: number) => Promise<SceneStills>, signal: AbortSignal }} options
   *   `signal` aborts when the preview closes.
   */
  constructor(root, stills, address, options) {
    this.root = root;
    this.stills = stills;
    this.address = nearest(address, stills);
    this.options = options;
    this.lecture = address.scene < SECOND_LECTURE ? { start: 0, end: SECOND_LECTURE } : { start: SECOND_LECTURE, end: options.names.length };
    this.taps = new QueuedTap(root, (tap) => {
      this.part(".next-warning").textContent = tap?.message ?? "";
      if (tap) this.announce();
    });
    root.innerHTML = sceneFrame(options.isEmbedded);
  }

  open() {
    const { isEmbedded, signal } = this.options;
    this.root.addEventListener("click", (event) => this.onClick(event));
    // As in the live page, a figure has no window-wide keys.
    if (!isEmbedded) addEventListener("keydown", (event) => this.onKey(event), { capture: true, signal });
    signal.addEventListener("abort", () => Reflect.deleteProperty(globalThis, "orreryStill"));
    this.showStage();
  }

  /** Returns whether the live page shows the same. It draws an empty diagram until that diagram's code has arrived. */
  isLive() {
    return !this.isMoving && Reflect.get(globalThis, "orreryStill").isDrawn && Boolean(document.querySelector(".stage .drawing text"));
  }

  /** Returns whether the live diagram gets the still's layout. It doesn't where the still had to shrink below a readable size. */
  keepsLayout() {
    // Another layout may leave out the tapped handle.
    if (this.taps.tap) return true;

    const sizeOf = (/** @type {SVGTextElement} */ text) => parseFloat(getComputedStyle(text).fontSize) * (text.getScreenCTM()?.a ?? 1);
    return [...this.root.querySelectorAll("text")].every((text) => sizeOf(text) >= TEXT_PX_MIN);
  }

  /** Moves the live diagram's objects to where the still has them. */
  align() {
    dispatchEvent(new CustomEvent("orrery-arrange", { detail: this.part(".still-drawing").dataset.arrangement }));
  }

  /** Passes the keyboard focus and the queued tap to the live page. */
  handOver() {
    finishAnimations();

    const focused = this.root.querySelector(".key:focus");
    if (focused) document.getElementById(focused.id)?.focus();
    if (this.taps.focused) /** @type {HTMLElement | null} */ (document.querySelector(".canvas"))?.focus();

    const tap = this.taps.take();
    if (tap && !pressHandle(tap.label)) dispatchEvent(new Event("orrery-tap-failed"));
  }

  /** @param {string} selector */
  part(selector) {
    return /** @type {HTMLElement} */ (this.root.querySelector(selector));
  }

  /** @param {MouseEvent} event */
  onClick({ target }) {
    const button = /** @type {Element} */ (target).closest("button");
    if (!button) return;

    const { step, choice } = button.dataset;
    if (choice) {
      this.picks[this.address.scene] = Number(choice);
      this.showText();
    } else if (step) {
      void this.go({ ...this.address, step: Number(step), stage: 0 });
    } else {
      void this.go(this.adjacentStage(button.id === "next-hop" ? 1 : -1));
    }
    // The button may have been replaced.
    this.part(`#${button.id}`).focus();
  }

  /** @param {KeyboardEvent} event */
  onKey(event) {
    // The live page may be starting below the still, and must not act unseen.
    event.stopImmediatePropagation();
    this.taps.onKey(event);
    const direction = KEY_DIRECTIONS[event.key];
    if (!direction || event.ctrlKey || event.altKey || event.metaKey) return;

    event.preventDefault();
    void this.go(event.shiftKey ? this.adjacentScene(direction, 0) : this.adjacentStage(direction));
  }

  /**
   * Returns where Next (1) or Back (-1) leads, if anywhere.
   * @param {number} direction
   */
  adjacentStage(direction) {
    const { scene, step, stage } = this.address;
    const { steps } = this.stills;
    const entry = direction > 0 ? 0 : Infinity;

    if (steps[step].stages[stage + direction]) return { scene, step, stage: stage + direction };
    if (steps[step + direction]) return { scene, step: step + direction, stage: entry };
    return this.adjacentScene(direction, entry);
  }

  /**
   * @param {number} direction
   * @param {number} entry The index of the step and of the stage.
   */
  adjacentScene(direction, entry) {
    const scene = this.address.scene + direction;
    if (this.options.isEmbedded || scene < this.lecture.start || scene >= this.lecture.end) return undefined;
    return { scene, step: entry, stage: entry };
  }

  /** @param {Address | undefined} address */
  async go(address) {
    if (!address || this.isMoving) return;

    if (address.scene !== this.address.scene) {
      this.isMoving = true;
      const stills = await this.options.load(address.scene).catch(() => undefined);
      this.isMoving = false;
      if (!stills || this.options.signal.aborted) return;
      this.stills = stills;
    }

    // As in the live page, another stage discards the reader's change.
    this.taps.take();
    this.address = nearest(address, this.stills);
    // Once the page has started, it keeps the address itself.
    if (!document.querySelector(".app, .embedded")) history.replaceState(null, "", fragmentOf(this.address));
    this.showStage();
  }

  showStage() {
    const { scene, step, stage } = this.address;
    const { title, symbols, steps } = this.stills;
    const { stages } = steps[step];

    this.part("h1").textContent = title;
    this.part(".preview-picture").innerHTML = symbols + stages[stage].still;
    this.taps.enableHandles();
    this.part(".present-steps").innerHTML = stepButtons(steps, step);
    this.part(".present-steps").style.setProperty("--played", `${(100 * (stage + 1)) / stages.length}%`);
    this.part("#last-hop").toggleAttribute("disabled", !this.adjacentStage(-1));
    this.part("#next-hop").toggleAttribute("disabled", !this.adjacentStage(1));
    if (!this.options.isEmbedded) {
      this.part("#overview > span").textContent = `${scene + 1} of ${this.lecture.end}`;
      this.part(".scene-chapter").setAttribute("href", `guide/${this.options.names[scene]}/`);
    }
    this.showText();
  }

  /** Shows the sentence, and the command or the choices. */
  showText() {
    const { scene, step, stage } = this.address;
    const { choices, steps } = this.stills;
    const { sentence, command, prediction } = steps[step].stages[stage];
    const picked = this.picks[scene];

    const isWrong = prediction === "answer" && choices[picked]?.right === false;
    const caption = this.part("#told");
    caption.innerHTML = `<span>${isWrong ? `Not quite. ${escaped(choices[picked].why)}` : sentence}</span>`;
    caption.classList.toggle("long", (caption.textContent ?? "").length > LINE_CHARS_MAX);

    const line = this.part(".present-line > div");
    const hasChoices = line.classList.toggle("has-choices", Boolean(prediction) && choices.length > 0);
    line.innerHTML = hasChoices ? choiceButtons(choices, picked, prediction === "answer") : command.replace("still-command", "present-last");
    this.announce();
  }

  /** Tells the live page what to draw. It sets `isDrawn` when it has. */
  announce() {
    const { width, height } = this.keepsLayout() ? this.stills : { width: undefined, height: undefined };
    Object.assign(globalThis, { orreryStill: { ...this.address, width, height, pick: this.picks[this.address.scene], isDrawn: false } });
    dispatchEvent(new Event("orrery-still"));
  }
}
