// @ts-check
// Does everything that one of the guide's stories offers: its handles, its buttons and Show me.

import { readFileSync, readdirSync } from "node:fs";
import { activate, handlesOf } from "./scene-visit.js";
import { load } from "./yaml.js";

/** @typedef {import("./visitor.js").Visitor} Visitor */
/** @typedef {{ scene: number, step: number, stage: number }} Address */
/** @typedef {{ name: string, text: string, goals: ({ buttons?: unknown[] } | undefined)[] }} StoryFile */

const GUIDE = new URL("../../content/guide/", import.meta.url);
/** The speed of the clock while the visitor waits for a stage or for a goal. */
const WAIT_SPEED = 20;

/** The guide's stories, each with the goals of its stages. @type {StoryFile[]} */
export const STORIES = readdirSync(GUIDE).filter((file) => file.endsWith(".yaml")).sort().map((file) => {
  const text = readFileSync(new URL(file, GUIDE), "utf8");
  /** @type {any[]} */
  const stages = load(text).scene.steps.flatMap((/** @type {any} */ step) => step.stages ?? [step]);
  return { name: file.replace(/\.yaml$/, ""), text, goals: stages.map((stage) => stage.goal) };
});

/** A reader of the story that a visitor has opened. */
export class StoryReader {
  #visitor;
  #goals;
  #triesMoves;
  /** @type {{ address: Address, handles?: { kind: string, key: string }[] }[]} */
  #stages;
  /** The index of the next stage to play. */
  #next = 0;
  pressCount = 0;

  /**
   * @param {Visitor} visitor
   * @param {StoryFile} story
   * @param {boolean} triesMoves Whether it presses each goal's handles and buttons before Show me.
   */
  constructor(visitor, story, triesMoves) {
    this.#visitor = visitor;
    this.#goals = story.goals;
    this.#triesMoves = triesMoves;

    const { scene } = visitor.latest.Ready.scene;
    /** @type {{ stages: any[] }[]} */
    const steps = visitor.latest.Outline[scene].steps;
    this.#stages = steps.flatMap(({ stages }, step) => stages.map(({ handles }, stage) => ({ address: { scene, step, stage }, handles })));
  }

  /** Opens the next stage, and does its goal. */
  playStage() {
    const visitor = this.#visitor;
    const { latest } = visitor;
    const { address, handles = [] } = this.#stages[this.#next];
    const goal = this.#goals[this.#next++];

    delete latest.Status;
    visitor.worker.send({ Scene: { Restore: address } });
    this.#waitUntil(() => latest.Status?.is_finished && latest.Frame, `the story's stage ${this.#next}`);
    if (!goal) return;

    if (this.#triesMoves) {
      for (const selector of handles) this.#pressHandle(selector);
      // The first button is more often the wrong one, and a right one ends the goal.
      for (const index of goal.buttons?.keys() ?? []) visitor.sendAndWait({ Scene: { Press: [address, index] } });
    }
    visitor.worker.send({ Scene: { ShowMe: address } });
    this.#waitUntil(() => latest.Goal.state !== "Open", `the goal of the story's stage ${this.#next}`);
  }

  /** Plays the remaining stages, and then uses the figure's controls and the links at the end. */
  finish() {
    while (this.#next < this.#stages.length) this.playStage();

    const { address } = this.#stages[this.#goals.map(Boolean).lastIndexOf(true)];
    const commands = [{ Clock: "Pause" }, { Clock: "Play" }, { Scene: { ReplayLink: address } }, { Share: { from_start: false } }];
    for (const command of commands) this.#visitor.sendAndWait(command);

    delete this.#visitor.latest.Status;
    this.#visitor.worker.send({ Scene: { Play: address } });
    this.#waitUntil(() => this.#visitor.latest.Status?.is_finished, "the replay of the story's last goal");
  }

  /**
   * Presses the first handle that a stage offers with this `protocol::HandleSelector`.
   * @param {{ kind: string, key: string }} selector
   */
  #pressHandle({ kind, key }) {
    const pattern = new RegExp(`^${key.split("*").map((part) => part.replace(/[.+?^$()[\]{}|\\]/g, "\\$&")).join(".*")}$`);
    const kindOf = (/** @type {any} */ handle) => (typeof handle.kind === "string" ? handle.kind : Object.keys(handle.kind)[0]);
    const handles = handlesOf(this.#visitor, (item) => pattern.test(item.key));
    const handle = handles.find((handle) => kindOf(handle).toLowerCase() === kind.toLowerCase());
    if (!handle) return;

    activate(this.#visitor, handle);
    // A figure serializes its run after each command.
    this.#visitor.sendAndWait({ Time: "Keep" });
    this.pressCount++;
  }

  /**
   * @param {() => unknown} isDone
   * @param {string} what
   */
  #waitUntil(isDone, what) {
    const { worker } = this.#visitor;
    this.#visitor.waitUntil(() => {
      const hasEnded = isDone();
      worker.send({ Clock: { Speed: { Times: hasEnded ? 1 : WAIT_SPEED } } });
      return hasEnded;
    }, what);
  }
}
