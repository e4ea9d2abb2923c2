// @ts-check
// Takes a figure's scene to the stage that its article or its reader asks for.
import { finishAnimations } from "../loader/animations.js";
import { isInDeck, passKeysToDeck } from "./deck-keys.js";

/** @typedef {{ stage: string, play?: boolean, resume?: boolean, arrangement?: string }} Destination */
/** @typedef {{ label: string, done: (result: object) => void, refuse: (reason: string) => void }} Press */

/** How long a stage's last frame may follow its end. None follows if nothing has changed. */
const LAST_FRAME_MS = 150;

/** Whether the figure shows only the diagram and the last command. */
export const isBare = new URLSearchParams(location.search).has("bare");

/** Returns whether a value names a step, a stage or the task. @param {unknown} value */
export const isStage = (value) => typeof value === "string" && /^(task|[1-9]\d{0,3}(\/[1-9]\d{0,3})?)$/.test(value);

/** Shows an article's command below a bare figure, like that of a handle. @param {{ id: number, line: string }} detail */
export function showCommand(detail) {
  if (isBare) dispatchEvent(new CustomEvent("orrery-run", { detail }));
}

/** @param {{ step: number, stage: number }} address */
const nameOf = ({ step, stage }) => `${step + 1}/${stage + 1}`;

/**
 * Converts a `protocol::GoalStatus` for the article.
 * @param {any} status
 * @returns {import("./orrery.js").GoalStatus}
 */
function goalOf({ stage, state, was_shown, reply, values }) {
  return { stage: stage ? nameOf(stage) : "task", state: state.toLowerCase(), shown: was_shown, reply, values: Object.fromEntries(values) };
}

/** Sends one request at a time, so a reader who scrolls past many stages waits only for the last. */
export class StageNavigator {
  #tell;
  #say;
  /** The index of the open scene. @type {number | undefined} */
  #scene;
  /** The text of all scenes. @type {{ is_story: boolean, steps: { stages: unknown[] }[] }[]} */
  #outlines = [];
  /** The name of the stage that has opened last. */
  #openStage = "";
  /** The request that the worker hasn't been sent yet. @type {Destination | undefined} */
  #next;
  /** The handle that waits for the stage's end. @type {Press | undefined} */
  #press;
  /** How far the latest request has come. @type {"opening" | "playing" | "ended" | "drawn"} */
  #phase = "opening";
  /** Whether the article still shows its own picture of a stage's end. */
  #isCovered = isBare;
  /** The order of the objects in that picture. @type {string | undefined} */
  #arrangement;
  #hasDiagram = false;
  /** The task's state, as the article knows it. @type {string | undefined} */
  #task;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;

  /**
   * @param {(command: object) => void} tell Sends a command to the worker.
   * @param {(message: object) => void} say Sends a message to the article.
   */
  constructor(tell, say) {
    this.#tell = tell;
    this.#say = say;
  }

  /** Whether the scene's stages have goals, so that it's one run whose clock keeps going. */
  get isStory() {
    return Boolean(this.#outlines[this.#scene ?? -1]?.is_story);
  }

  /** Returns the `protocol::SceneAddress` of a story's stage. @param {string} name */
  storyAddress(name) {
    if (!this.isStory) throw new Error("this figure shows no scene with goals");
    return this.#address(name);
  }

  /** Goes to a stage of a story, and does its goal for the reader. @param {string} name */
  show(name) {
    this.#tell({ Scene: { ShowMe: this.storyAddress(name) } });
  }

  /**
   * Presses a button of a stage's goal.
   * @param {string} name
   * @param {number} index
   */
  pressButton(name, index) {
    this.#tell({ Scene: { Press: [this.storyAddress(name), index] } });
  }

  /** Goes to a stage, or starts the task. @param {Destination} destination */
  go(destination) {
    if (this.#scene === undefined) throw new Error("this figure shows no scene");
    this.#dropPress("the figure has gone to another stage");
    this.#next = destination;
    this.#arrangement = destination.arrangement;
    if (this.#phase !== "opening") this.#sendNext();
  }

  /** Presses a handle, once the end of the stage is drawn. @param {Press} press */
  press(press) {
    if (this.#scene === undefined) throw new Error("this figure shows no scene");
    this.#dropPress("another handle was pressed");
    this.#press = press;
    if (this.#phase === "drawn") this.#arrive();
  }

  /** Handles a message of the worker. @param {any} message */
  hear({ Ready, Refused, Scene, Frame, Follow }) {
    if (Ready) [this.#scene, this.#hasDiagram, this.#task] = [Ready.scene?.scene, false, undefined];
    if (Scene?.Outline) this.#outlines = Scene.Outline;
    if (Ready || Scene?.Outline) this.#reportStages();

    // Only the figure's own buttons open a stage that wasn't requested here, and a story on its way to the requested one.
    const opened = Ready?.scene ?? Scene?.Continued?.address;
    if (opened) this.#openStage = nameOf(opened);
    if (opened && (this.#phase !== "opening" || this.isStory)) this.#say({ stage: this.#openStage });
    // A story reports each change only once, whichever stage is on its way.
    if (Scene?.Goal && (this.#phase !== "opening" || this.isStory)) this.#say({ goal: goalOf(Scene.Goal) });

    if (Refused) this.#dropPress(Refused.reason);
    if (Ready || Scene?.Continued || (Refused && this.#phase === "opening")) {
      this.#enter(Refused && !this.#isCovered ? "drawn" : "playing");
      this.#sendNext();
    }
    if (Frame?.views.length > 0 && Frame.progress === undefined) this.#hasDiagram = true;
    // A bare figure has no button for the next hop, and a deck has no click for it.
    if (Follow && (isBare || isInDeck)) this.#tell({ Follow: "End" });

    // Until the worker has answered, its messages are about the previous stage.
    if (this.#phase === "opening") return;
    if (Scene?.Status) this.#update(Scene.Status);
    if (this.#phase !== "ended" || !this.#hasDiagram) return;

    // The page has yet to handle this message.
    if (this.#isCovered && this.#arrangement) setTimeout(() => dispatchEvent(new CustomEvent("orrery-arrange", { detail: this.#arrangement })));
    this.#timer ??= setTimeout(() => this.#arrive(), LAST_FRAME_MS);
  }

  #reportStages() {
    const outline = this.#outlines[this.#scene ?? -1];
    if (outline) this.#say({ stages: outline.steps.map((step) => step.stages.length) });
  }

  /** @param {{ is_finished: boolean, task?: string }} status */
  #update({ is_finished, task }) {
    if (is_finished && this.#phase === "playing") {
      this.#enter("ended");
      if (this.isStory) this.#say({ ready: this.#openStage });
    }
    if (task && task !== this.#task) this.#say({ task: { passed: task === "Passed" } });
    this.#task = task;
  }

  /** @param {"opening" | "playing" | "ended" | "drawn"} phase */
  #enter(phase) {
    clearTimeout(this.#timer);
    [this.#phase, this.#timer] = [phase, undefined];
  }

  #sendNext() {
    if (!this.#next || this.#scene === undefined) return;
    const { stage: name, play, resume } = this.#next;
    this.#next = undefined;
    // A story opens a stage only after the goals before it, which the next request must not wait for.
    this.#enter(this.isStory && !this.#isCovered ? "playing" : "opening");
    if (name === "task") return this.#tell({ Scene: { [resume ? "ResumeTask" : "Task"]: this.#scene } });

    this.#tell({ Scene: { [play && !this.#isCovered ? "Play" : "Restore"]: this.#address(name) } });
  }

  /** @param {string} name */
  #address(name) {
    const [step, stage = 0] = name.split("/").map((number) => Number(number) - 1);
    return { scene: this.#scene, step, stage };
  }

  #arrive() {
    this.#enter("drawn");
    if (this.#isCovered) this.#uncover();

    const press = this.#press;
    this.#press = undefined;
    if (!press) return;
    if (/** @type {any} */ (globalThis).orreryPressHandle(press.label)) press.done({});
    else press.refuse("the diagram has no such handle");
  }

  #uncover() {
    finishAnimations();
    this.#isCovered = false;
    this.#say({ live: true });
  }

  /** @param {string} reason */
  #dropPress(reason) {
    this.#press?.refuse(reason);
    this.#press = undefined;
  }
}

/** Keeps the diagram from reading keys as shortcuts, so that they scroll the article. @param {KeyboardEvent} event */
function leaveKeyToArticle(event) {
  const isForHandle = event.key === "Escape" || (event.target instanceof Element && event.target.closest("input"));
  if (!isForHandle) event.stopPropagation();
}

/** Lets the arrow keys press Back and Next, unless the diagram or a field has the focus. @param {KeyboardEvent} event */
function stepWithArrows(event) {
  const id = { ArrowLeft: "last-hop", ArrowRight: "next-hop" }[event.key];
  const isFree = event.target instanceof Element && event.target.matches("body, .scene-stage > :is(header, .present-bar) *");
  if (!id || !isFree || event.altKey || event.ctrlKey || event.metaKey) return;
  /** @type {HTMLElement | null} */ (document.querySelector(`.scene-stage #${id}`))?.click();
}

/** Moves the focus to a scene's Next button, if the reader has just started the figure. */
export function focusNextButton() {
  if (!document.hasFocus() || document.activeElement !== document.body) return;
  /** @type {HTMLElement | null} */ (document.querySelector(".scene-stage #next-hop"))?.focus({ preventScroll: true });
}

/** @param {(message: object) => void} say Sends a message to the article. */
export function addKeyListeners(say) {
  if (isInDeck) passKeysToDeck(say);
  addEventListener("keydown", isBare ? leaveKeyToArticle : stepWithArrows, true);
}
