// A seeded random walk over the page's controls, which checks invariants after every action.
//
// The walk has no list of controls. It uses whatever the page shows, so a new control is covered from the start.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFileSync, readdirSync } from "node:fs";
import { WAIT_MS_MAX, advance } from "./clock.mjs";
import { hookStorage, setStorageFull } from "./full-storage.mjs";
import { baseUrl, open } from "./harness.mjs";
import { aim, findControls, hookWalk, inspect } from "./walk-hooks.mjs";

/** @typedef {ReturnType<typeof findControls>[number]} Control */
/** @typedef {NonNullable<ReturnType<typeof aim>>} Target */
/** @typedef {{ name: string, weight: number, control?: Control, run: (target: Target) => Promise<unknown> }} Action */

const COMMANDS = [
  "kubectl get pods -A -o wide",
  "kubectl get pods --watch",
  "while true; do kubectl get deployments; sleep 10; done",
  "kubectl describe deployment web",
  "kubectl create deployment api --image=nginx:1.27 --replicas=2",
  "kubectl expose deployment api --port=80",
  "kubectl scale deployment web --replicas=7",
  "kubectl set image deployment/web '*=nginx:missing'",
  "kubectl delete pods --all --wait=false",
  "kubectl delete deployments --all",
  "kubectl drain node-1 --ignore-daemonsets --force",
  "kubectl create job once --image=busybox -- false",
  "kubectl edit deployment web",
  "kubectl exec -it deployment/web -- sh",
  "kubectl explain pod | less",
  "nano notes.yaml",
  "vim notes.txt",
  "exit",
  "clear",
  "no-such-command",
];
const FIELD_VALUES = ["", "0", "2", "-1", "web", "Größe <b> 日本語", "long".repeat(40)];
/** `]` is missing, because it can select the maximum speed, at which the test clock never returns. */
const KEYS = [
  ...["Escape", "Enter", "Tab", "Shift+Tab", "Space", "Delete", "Home", "End", "PageUp", "PageDown", "Shift+PageDown"],
  ...["ArrowLeft", "ArrowRight", "ArrowUp", "ArrowDown", "Control+z", "Control+Shift+z", "Control+k", "Control+c"],
  ..."bdfimnoprstwx135+-.,[/?",
];

/** The time that passes in the page between two actions. */
const PAUSE_MS = 1_000;
const WAIT_SECONDS = 20;
const DRAG_PIXELS_MAX = 200;
/** Any click outside a menu closes it, so its items need more weight to get their turn. */
const POPUP_WEIGHT = 5;
const EXIT_STEPS_MAX = 12;

const MESSAGES = readMessages();
/** The names of the controls that lead toward the playground, the most direct first. */
const EXITS = [
  ...["web-visit-back", "web-author-back", "web-follow-exit", "web-exam-end"],
  ...["web-header-playground", "web-header-learn", "web-header-teach"],
].flatMap((id) => MESSAGES.get(id));

/** Returns the first line of every message in each language, by ID. */
function readMessages() {
  const folder = new URL("../../content/locales/", import.meta.url);
  const files = readdirSync(folder, { recursive: true }).filter((path) => path.endsWith(".ftl"));

  const messages = new Map();
  for (const path of files) {
    for (const [, id, text] of readFileSync(new URL(path, folder), "utf8").matchAll(/^([\w-]+) = ?(.*)$/gm)) {
      messages.set(id, [...(messages.get(id) ?? []), text]);
    }
  }
  return messages;
}

/**
 * Opens the page, takes random actions, and then returns to the playground. Rejects with the seed and the actions so far if
 * an invariant fails.
 * @param {object} options
 * @param {string} options.seed
 * @param {string} [options.stream] Tells the walks of one seed apart.
 * @param {number} options.actions How many to take.
 * @param {{ width: number, height: number }} options.size
 * @param {string} [options.address] Where the page opens.
 * @param {(page: import("playwright-core").Page, settle: () => Promise<void>) => Promise<unknown>} [options.prepare] Runs before the first action.
 * @returns {Promise<string[]>} The actions.
 */
export async function randomWalk({ seed, stream = "", actions, size, address = "", prepare }) {
  const opened = await open(address, { ...size, init: `(${hookWalk})(); (${hookStorage})();` });
  const walk = new Walk(opened, `${seed}/${stream}`);
  const unwatch = await walk.watch();

  try {
    await withinTimeLimit(walk.settle());
    await prepare?.(opened.page, () => withinTimeLimit(walk.settle()));
    await withinTimeLimit(walk.check());

    while (walk.log.length < actions) await withinTimeLimit(walk.step());
    await walk.returnToPlayground();
    return walk.log;
  } catch (cause) {
    const steps = walk.log.map((action, index) => `${index + 1}. ${action}`);
    const error = new Error([cause.message, `at ${opened.page.url()}, with ORRERY_SEED=${seed}, after:`, ...steps].join("\n"), { cause });
    // The page may hang, so the next test needs a new tab.
    await opened.page.close();
    throw Object.assign(error, { actions: walk.log });
  } finally {
    unwatch();
    await opened.release();
  }
}

/** Playwright sets no time limit for a script in the page. */
function withinTimeLimit(work) {
  let timer;
  const limit = new Promise((_, reject) => {
    timer = setTimeout(() => reject(new Error("the page or its worker doesn't answer")), WAIT_MS_MAX);
  });
  return Promise.race([work, limit]).finally(() => clearTimeout(timer));
}

class Walk {
  /** @type {string[]} The actions so far. */
  log = [];
  /** @type {Map<string, number>} How often each action was taken. */
  #uses = new Map();
  /** @type {Map<string, string>} The diagram's box in each layout that the user has chosen. */
  #boxes = new Map();
  #downloads = new Set();
  /** @type {Control[]} */
  #controls = [];
  /** @type {ReturnType<typeof inspect>} */
  #state;

  /**
   * @param {Awaited<ReturnType<typeof open>>} opened
   * @param {string} seed
   */
  constructor({ page, errors, foreign }, seed) {
    Object.assign(this, { page, errors, foreign, seed });
  }

  /** Tracks downloads, answers the browser's dialogs and blocks other servers. Returns a function that removes the listeners. */
  async watch() {
    const base = await baseUrl();
    await this.page.context().route((url) => !url.href.startsWith(base), (route) => route.abort());

    const listeners = Object.entries({
      request: (request) => this.#downloads.add(request),
      requestfinished: (request) => this.#downloads.delete(request),
      requestfailed: (request) => this.#downloads.delete(request),
      dialog: (dialog) => dialog.accept(),
      // With a listener, no file chooser opens.
      filechooser: () => {},
    });
    for (const [event, listener] of listeners) this.page.on(event, listener);
    return () => listeners.forEach(([event, listener]) => this.page.off(event, listener));
  }

  /** Waits until the page has shown all results of the last action. */
  async settle() {
    await this.page.evaluate((ms) => globalThis.settleWalk(ms), PAUSE_MS);
    while (this.#downloads.size > 0) await this.page.evaluate(() => globalThis.settleWalk(0));
  }

  /** Checks the invariants, and finds the controls for the next action. */
  async check() {
    await this.settle();
    [this.#state, this.#controls] = await Promise.all([this.page.evaluate(inspect), this.page.evaluate(findControls)]);
    const { diagram, texts, repeatedIds, excessWidth, failure, hasDialog, isWorkAtRisk, hasSavingWarning } = this.#state;

    const errors = this.errors.filter((error) => !this.foreign.some((url) => error.includes(url)));
    const isBroken = (text) => MESSAGES.has(text) || /\bundefined\b|\bNaN\b|\[object \w+\]|\{ ?\$\w+ ?\}/.test(text);
    const usualBox = diagram && (this.#boxes.get(diagram.layout) ?? diagram.box);
    if (diagram) this.#boxes.set(diagram.layout, usualBox);

    const faults = [
      ...errors,
      ...texts.filter(isBroken).map((text) => `the page shows "${text}"`),
      ...repeatedIds.map((id) => `two elements have the ID "${id}"`),
      ...this.#controls.filter(({ name }) => !name).map(({ kind }) => `a ${kind} has no name`),
      isWorkAtRisk !== hasSavingWarning && `the warning about unsaved work is ${isWorkAtRisk ? "missing" : "wrong"}`,
      failure && `the page has failed: ${failure}`,
      excessWidth > 1 && `the page scrolls sideways by ${excessWidth} px`,
      diagram && diagram.box !== usualBox && `the diagram has moved from ${usualBox} to ${diagram.box}`,
      !hasDialog && this.#exits().length === 0 && "no control leads to the playground",
    ];
    assert.ok(!faults.some(Boolean), faults.filter(Boolean).join("\n"));
  }

  /** Takes one action. The more often one was taken, the less likely it is. */
  async step() {
    const usageKey = ({ name }) => name.replace(/(-[a-z0-9]{5,10})+\b|\d+/g, "");
    // Sorting by exponential variates is a weighted shuffle.
    const rank = (action) => (-Math.log(this.#random(action.name)) * 8 ** (this.#uses.get(usageKey(action)) ?? 0)) / action.weight;
    const actions = [...this.#controls.flatMap((control) => this.#actionsOn(control)), ...this.#otherActions()];
    const ranked = actions.map((action) => ({ ...action, rank: rank(action) })).sort((a, b) => a.rank - b.rank);

    const action = await this.#takeFirst(ranked);
    this.#uses.set(usageKey(action), (this.#uses.get(usageKey(action)) ?? 0) + 1);
  }

  /** Shows that the walk is in no dead end, by leaving it with Escape and the page's own controls. */
  async returnToPlayground() {
    const playground = this.page.locator("main.playing:visible");
    for (let step = 0; this.#state.hasDialog || (await playground.count()) === 0; step++) {
      assert.ok(step < EXIT_STEPS_MAX, "the way back to the playground doesn't end");

      const clicks = this.#exits().flatMap((control) => this.#actionsOn(control));
      const unused = clicks.filter(({ name }) => name !== this.log.at(-1));
      await withinTimeLimit(this.#takeFirst([...unused, this.#keyPress("Escape")]));
    }
  }

  #exits() {
    return EXITS.flatMap((name) => this.#controls.filter((control) => control.name === name));
  }

  /**
   * Takes the first action whose control can be reached, and checks the result. One of the actions must need no control.
   * @param {Action[]} actions
   */
  async #takeFirst(actions) {
    const fallback = actions.findIndex(({ control }) => !control);
    const target = await this.page.evaluate(aim, actions.slice(0, fallback).map(({ control }) => control.index));
    const action = target ? actions.find(({ control }) => control.index === target.index) : actions[fallback];

    this.log.push(action.name);
    await action.run(target);
    await this.check();
    return action;
  }

  /**
   * @param {Control} control
   * @returns {Action[]}
   */
  #actionsOn(control) {
    const { page } = this;
    const label = `${control.kind} "${control.name}"`;
    const action = (name, run, weight = 1) => ({ name, run, control, weight: weight * (control.isInPopup ? POPUP_WEIGHT : 1) });

    const click = ({ x, y }) => page.mouse.click(x, y);
    const [right, down] = ["x", "y"].map((axis) => Math.round((2 * this.#random(label + axis) - 1) * DRAG_PIXELS_MAX));
    const drag = async ({ x, y }) => {
      // Playwright's own drag waits for a script in every frame, and the Browser tab's frame runs none.
      const devtools = await page.context().newCDPSession(page);
      const send = (type, share) =>
        devtools.send("Input.dispatchMouseEvent", { type, x: x + share * right, y: y + share * down, button: "left", buttons: type === "mouseReleased" ? 0 : 1, clickCount: 1 });

      await page.mouse.move(x, y);
      await send("mousePressed", 0);
      await send("mouseMoved", 0.5);
      await send("mouseMoved", 1);
      await this.settle();
      await send("mouseReleased", 1);
      await devtools.detach();
    };
    const enter = (text) => async (target) => {
      await click(target);
      await page.keyboard.press("ControlOrMeta+a");
      await page.keyboard.insertText(text);
      await this.settle();
      await page.keyboard.press("Enter");
    };
    const select = (option) => async () => {
      const element = await page.evaluateHandle((index) => globalThis.walkControls[index], control.index);
      await element.selectOption({ label: option });
    };

    switch (control.kind) {
      case "prompt":
        return COMMANDS.map((command) => action(`run ${command}`, enter(command), 0.5));
      case "field":
        return FIELD_VALUES.map((value) => action(`enter "${value}" in ${label}`, enter(value), 0.3));
      case "select":
        return control.options.filter((option) => option !== "max").map((option) => action(`choose "${option}" in ${label}`, select(option), 0.2));
      case "slider":
      case "handle":
        return [action(`click ${label}`, click), action(`drag ${label} by ${right}, ${down}`, drag)];
      case "shape":
        return [action(`click ${label}`, click, 0.5), action(`double-click ${label}`, ({ x, y }) => page.mouse.dblclick(x, y), 0.1)];
      default:
        // At the maximum speed, the test clock never returns.
        return control.name === "max" ? [] : [action(`click ${label}`, click)];
    }
  }

  /** @returns {Action[]} */
  #otherActions() {
    const { page } = this;
    const actions = [
      ...KEYS.map((key) => this.#keyPress(key)),
      { name: `wait ${WAIT_SECONDS} s`, weight: 8, run: () => advance(page, WAIT_SECONDS) },
      { name: "reload", weight: 2, run: () => page.reload() },
      { name: "fill the storage", weight: 2, run: () => setStorageFull(page, true) },
      { name: "free the storage", weight: 1, run: () => setStorageFull(page, false) },
    ];
    if (this.#state.canGoBack) actions.push({ name: "go back", weight: 4, run: () => page.goBack() });
    if (this.#state.canGoForward) actions.push({ name: "go forward", weight: 8, run: () => page.goForward() });
    return actions;
  }

  /** @returns {Action} */
  #keyPress(key) {
    return { name: `press ${key}`, weight: key === "Escape" ? 2 : 0.1, run: () => this.page.keyboard.press(key) };
  }

  /**
   * Returns a number between 0 and 1 that depends only on the seed, the step and `subject`. Unlike with a stream of numbers,
   * adding a control to the page changes a walk only where that control is chosen.
   */
  #random(subject) {
    const digest = createHash("sha256").update(`${this.seed}/${this.log.length}/${subject}`).digest();
    return (digest.readUInt32BE() + 0.5) / 2 ** 32;
  }
}
