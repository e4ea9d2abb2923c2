// @ts-check
// Does everything that a scene offers: its stages, its handles and its chapter's task.

import { execFileSync } from "node:child_process";
import { readFileSync, readdirSync } from "node:fs";
import { subscription } from "./visitor.js";
import { load } from "./yaml.js";

/** @typedef {import("./visitor.js").Visitor} Visitor */

const LECTURE = new URL("../../content/lecture/", import.meta.url);
/** The built-in scenes, in their order. */
export const SCENES = readdirSync(LECTURE).filter((file) => file.endsWith(".yaml")).sort().map((file) => ({
  name: file.replace(/^\d+-|\.yaml$/g, ""),
  task: load(readFileSync(new URL(file, LECTURE), "utf8")).scene.chapter?.task,
}));

const SCENE_SPEED = 4;
/** A handle's effects are watched for over a minute of virtual time, which covers a grace period and a node's timeout. */
const EFFECT_SPEED = 200, EFFECT_MS = 400;
/** The virtual time until the Pods of a failed node have been replaced. */
export const EVICTION_US = 370_000_000;

/**
 * Plays each stage of the open scene, and then presses the handles at the end of each. Returns how many it pressed.
 * @param {Visitor} visitor
 */
export function exploreScene(visitor) {
  const { latest } = visitor;
  const { scene } = latest.Ready.scene;
  /** @type {{ stages: unknown[] }[]} */
  const steps = latest.Outline[scene].steps;
  const addresses = steps.flatMap(({ stages }, step) => stages.map((_, stage) => ({ scene, step, stage })));
  for (const address of addresses) playStage(visitor, address);

  /** @type {Set<string>} */
  const pressed = new Set();
  for (const address of addresses) pressHandles(visitor, { Restore: address }, pressed);
  if (SCENES[scene].task) {
    pressHandles(visitor, { Task: scene }, pressed);
    solveTask(visitor, scene);
  }
  for (const command of [{ Follow: "End" }, { Clock: "Pause" }, { Clock: { SpeedFor: [{ Times: EFFECT_SPEED }, EVICTION_US] } }]) {
    visitor.sendAndWait(command);
  }
  return pressed.size;
}

/**
 * Runs the commands of a task's solution. In place of a fault, it presses each handle that injects or repairs one.
 * @param {Visitor} visitor
 * @param {number} scene
 */
function solveTask(visitor, scene) {
  enter(visitor, { Task: scene });
  for (const action of SCENES[scene].task.solution) {
    if (typeof action === "string") visitor.type(action);
    else for (const handle of handlesOf(visitor).filter(({ effect }) => effect.Fault)) press(visitor, handle);
  }
  enter(visitor, { ResumeTask: scene });
}

/**
 * Leaves the clock alone once the stage has ended, so that the next one continues the same run.
 * @param {Visitor} visitor
 * @param {{ scene: number, step: number, stage: number }} address
 */
function playStage(visitor, address) {
  const { latest, worker } = visitor;
  delete latest.Status;
  visitor.sendAndWait({ Scene: { Play: address } });
  if (!latest.Status?.is_finished) worker.send({ Clock: { Speed: { Times: SCENE_SPEED } } });

  visitor.waitUntil(() => {
    if (latest.Status?.is_finished) return true;

    const { Follow: story } = latest;
    if (story) worker.send({ Subscribe: [subscription("Cluster"), subscription(story.stops[story.at].inside?.view ?? "Cluster")] });
    visitor.sendAndWait(story ? { Follow: { Go: story.at + 1 } } : { Clock: "Play" });
    return false;
  }, `the end of stage ${JSON.stringify(address)}`);
}

/**
 * @param {Visitor} visitor
 * @param {object} command A `protocol::SceneCommand` that opens a stage's end or a task.
 */
function enter(visitor, command) {
  const { latest } = visitor;
  delete latest.Status;
  visitor.worker.send({ Scene: command });
  visitor.waitUntil(() => latest.Status && latest.Frame, JSON.stringify(command));
}

/**
 * Presses each of a stage's handles in a fresh copy of that stage, and then the kinds of handles that this has revealed.
 * @param {Visitor} visitor
 * @param {object} command The `protocol::SceneCommand` that opens the stage.
 * @param {Set<string>} pressed The handles to skip. Receives the others.
 */
function pressHandles(visitor, command, pressed) {
  enter(visitor, command);
  const handles = handlesOf(visitor);
  const kinds = new Set(handles.map(({ kind }) => JSON.stringify(kind)));

  let isFresh = true;
  for (const handle of handles) {
    if (!insert(pressed, [handle.namespace, handle.words, handle.effect.Fault])) continue;
    if (!isFresh) enter(visitor, command);
    isFresh = false;

    press(visitor, handle);
    for (const revealed of handlesOf(visitor)) {
      if (insert(kinds, revealed.kind)) press(visitor, revealed);
    }
  }

  // A handle can take another path in this stage than in the one that first had it, for example during a rollout.
  if (!isFresh) enter(visitor, command);
  selectEachKind(visitor);
  const onePerKind = new Map(handles.map((handle) => [JSON.stringify(handle.kind), handle]));
  for (const handle of onePerKind.values()) {
    if (handle.effect === "Run") activate(visitor, handle);
  }
}

/**
 * Taps one object of each kind, which makes it the diagram's subject.
 * @param {Visitor} visitor
 */
function selectEachKind(visitor) {
  const keysByKind = new Map(itemsOf(visitor).map(({ key }) => [key.split("/")[0], key]));
  for (const key of keysByKind.values()) {
    visitor.showSubject({ key, is_request: false });
    visitor.wait(EFFECT_MS);
  }
}

/**
 * Adds a value's JSON to a set, and returns whether it's new.
 * @param {Set<string>} set
 * @param {unknown} value
 */
function insert(set, value) {
  return set.size < set.add(JSON.stringify(value)).size;
}

/** @param {Visitor} visitor */
function itemsOf({ diagrams, latest }) {
  return [...(diagrams.get(latest.Ready.show?.view ?? "Cluster")?.values() ?? [])];
}

/**
 * Returns the enabled handles of the diagram on screen, as `protocol::Handle`.
 * @param {Visitor} visitor
 * @param {(item: any) => boolean} isWanted Selects the items.
 * @returns {any[]}
 */
export function handlesOf(visitor, isWanted = () => true) {
  const items = itemsOf(visitor).filter(isWanted);
  const handles = items.flatMap((item) => item.handles ?? []).filter(({ effect }) => effect.Disabled === undefined);
  return [...handles, ...items.filter((item) => item.is_deletable).map(deleteHandle)];
}

/**
 * Follows `protocol::Item::delete_handle`.
 * @param {{ key: string, name: string, namespace: string }} item
 */
function deleteHandle({ key, name, namespace }) {
  return { kind: "Delete", target: "", label: "", program: "Kubectl", words: ["delete", key.split("/")[0], name], namespace, effect: "Run" };
}

/**
 * @param {Visitor} visitor
 * @param {any} handle
 */
export function activate(visitor, handle) {
  const { worker } = visitor;
  const { Fault, Slide } = handle.effect;

  if (Fault) worker.send({ Fault });
  for (const input of inputsFor(handle.effect)) {
    const line = commandLine(handle, input);
    if (!line) continue;
    if (Slide) for (const Preview of [line, undefined]) visitor.sendAndWait({ Decision: { Preview } });
    worker.send({ Terminal: { Run: { id: 1, line } } });
    visitor.annotate();
    visitor.wait(EFFECT_MS);
  }

  worker.send({ Clock: "Play" });
  visitor.wait(EFFECT_MS);
}

/**
 * Activates a handle, and watches its effects on a fast clock.
 * @param {Visitor} visitor
 * @param {any} handle
 */
function press(visitor, handle) {
  const { worker } = visitor;
  activate(visitor, handle);
  worker.send({ Clock: { Speed: { Times: EFFECT_SPEED } } });
  visitor.wait(handle.effect.Fault?.NodeOff ? EVICTION_US / EFFECT_SPEED / 1000 : EFFECT_MS);
  worker.send({ Clock: { Speed: { Times: 1 } } });
}

/**
 * Returns the inputs to try: both ends of a slider, or a field's text with and without a change.
 * @param {any} effect A `protocol::Effect`.
 * @returns {string[]}
 */
function inputsFor({ Fault, Slide, Edit }) {
  if (Fault) return [];
  if (Slide) return [Slide.notches[0].value, Slide.notches.at(-1).value];
  if (!Edit) return [""];

  const value = Edit.value || (Edit.syntax.endsWith("Labels") ? "app=web" : "web");
  return [value, `${value}1`];
}

/**
 * Returns the line that the page would run, or an empty string if it would reject the input.
 * @param {object} handle A `protocol::Handle`.
 * @param {string} input
 */
function commandLine(handle, input) {
  const program = process.env.ORRERY_HANDLE_COMMAND;
  if (!program) throw new Error("ORRERY_HANDLE_COMMAND isn't set; run this script through `cargo xtask build` or `cargo xtask size`");
  return execFileSync(program, [JSON.stringify(handle), input], { encoding: "utf8" });
}
