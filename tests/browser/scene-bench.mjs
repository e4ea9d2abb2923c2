// @ts-check
// The lecture's benchmarks. A build without the lecture does the nearest thing that it can, so that `--against` compares the two.

import assert from "node:assert/strict";
import { frameRate, closePages, rolloutFrameRate } from "./bench-frames.mjs";
import { Profile } from "./bench-profile.mjs";
import { serveSlowly } from "./bench-servers.mjs";
import { WAITS, openLive } from "./bench-waits.mjs";
import { open } from "./harness.mjs";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {import("./bench-waits.mjs").Build} Build */

/** The scenes of the first lecture, which older builds have too. */
const SCENE_COUNT = 20;
/** How long a lecturer stays in a scene, at least. */
const TALK_MS = 1_500;
/** How long the end of a stage stays on screen while frames are measured. */
const STAGE_END_MS = 250;
/** The steps with the most motion: an opened component, requests through a Service, a rollout, and two futures. */
const BUSY_STEPS = ["#scene/scheduler", "#scene/service/2", "#scene/deployment/2", "#scene/deployment/4"];

const STORY = "guide/story/";

/** Each benchmark by name. */
export const SCENE_BENCHMARKS = {
  "slow-scene": slowScene,
  "slow-picture": slowContent("#scene/labels", "#still.has-preview"),
  "slow-chapter": slowContent("guide/labels/", ".still-drawing"),
  "slow-lesson": slowContent("#lesson/labels", "#still.has-preview"),
  "next-scene": nextScene,
  "scene-frames": sceneFrames,
  "slow-story": slowStory,
  "story-frames": storyFrames,
};

/** @param {Build} build */
async function hasStills(build) {
  return (await fetch(`${build.url}guide/labels/`, { method: "HEAD" })).ok;
}

/** @param {Build} build */
async function hasStory(build) {
  return (await fetch(build.url + STORY, { method: "HEAD" })).ok;
}

/** @param {Build} build */
async function hasLecture(build) {
  return (await hasStills(build)) || (await (await fetch(`${build.url}sw.js`)).text()).includes("lecture");
}

/**
 * Measures a first visit at 1.6 Mbit/s until a scene's handle has worked, or else until a command is answered.
 * @param {Build} build
 * @param {number} slowdown
 */
async function slowScene(build, slowdown) {
  if (!(await hasLecture(build))) return { wait_s: (await WAITS["slow-visit"](build, slowdown)).command_s };

  const handle = '.handle[aria-label*="web-a"]';
  /** @param {string} url */
  const visit = (url) =>
    Profile.once(slowdown, async (/** @type {Page} */ page) => {
      await openLive(page, `${url}#scene/labels`, { selector: handle });
      const { code, command_s } = await page.evaluate(pressHandle, handle);
      assert.equal(code, 0, "the handle's command failed");
      return { wait_s: command_s };
    });
  return serveSlowly(build.url, visit);
}

/**
 * Returns a benchmark of a first visit at 1.6 Mbit/s, until `selector` is painted. A build without stills runs `slow-scene` instead.
 * @param {string} address
 * @param {string} selector
 * @returns {typeof slowScene}
 */
function slowContent(address, selector) {
  return async (build, slowdown) => {
    if (!(await hasStills(build))) return slowScene(build, slowdown);

    /** @param {string} url */
    const visit = (url) =>
      Profile.once(slowdown, async (/** @type {Page} */ page) => {
        await page.addInitScript(timePaint, selector);
        await page.goto(url + address, { waitUntil: "commit" });
        return { wait_s: await page.evaluate(() => Reflect.get(globalThis, "paintedSeconds")) };
      });
    return serveSlowly(build.url, visit);
  };
}

/**
 * Measures a first visit to the story at 1.6 Mbit/s: until its picture is painted, and until a press on that picture's handle has worked.
 * @param {Build} build
 * @param {number} slowdown
 * @returns {Promise<{ wait_s: number, command_s: number }>}
 */
async function slowStory(build, slowdown) {
  if (!(await hasStory(build))) {
    const { wait_s } = await SCENE_BENCHMARKS["slow-chapter"](build, slowdown);
    return { wait_s, command_s: (await slowScene(build, slowdown)).wait_s };
  }

  /** @param {string} url */
  const visit = (url) =>
    Profile.once(slowdown, async (/** @type {Page} */ page) => {
      await page.addInitScript(timePaint, ".still-drawing");
      await page.goto(url + STORY, { waitUntil: "commit" });
      const wait_s = await page.evaluate(() => Reflect.get(globalThis, "paintedSeconds"));

      await page.locator("#figure .wide-layout [data-handle][role=button]").click();
      const shown = await page.waitForFunction(timeShownCommand, undefined, { polling: "raf" });
      return { wait_s, command_s: Number(await shown.jsonValue()) };
    });
  return serveSlowly(build.url, visit);
}

/** Runs in the page. Returns the time since navigation, once the live figure shows a command. */
function timeShownCommand() {
  const frame = document.querySelector("orrery-cluster")?.shadowRoot?.querySelector("iframe");
  return frame?.contentDocument?.querySelector(".present-last code") && performance.now() / 1000;
}

/**
 * Measures the frame rate during the story's last goal, which has the most Pods and customers.
 * @param {Build} build
 * @param {number} slowdown
 */
async function storyFrames(build, slowdown) {
  if (!(await hasStory(build))) return sceneFrames(build, slowdown);

  return Profile.once(1, async (/** @type {Page} */ page) => {
    await page.goto(build.url + STORY);
    await page.keyboard.press("End");
    await page.locator("#try-again").waitFor();
    await page.evaluate(restartLastGoal);
    return frameRate(page, slowdown);
  });
}

/** Runs in the page. Presses Try again, and waits for the goal to open. It listens first, because that takes very little time. */
function restartLastGoal() {
  return new Promise((resolve) => {
    document.querySelector("orrery-cluster").addEventListener("goal", ({ detail }) => detail.state === "open" && resolve());
    document.querySelector("#try-again").click();
  });
}

/**
 * Runs in the page. Defines `paintedSeconds`, which resolves to the time of the frame after the first one that shows `selector`.
 * @param {string} selector
 */
function timePaint(selector) {
  const nextFrame = () => new Promise(requestAnimationFrame);
  const measure = async () => {
    do await nextFrame();
    while (![...document.querySelectorAll(selector)].some((element) => element.checkVisibility()));
    await nextFrame();
    return performance.now() / 1000;
  };
  if (window === top) Object.assign(globalThis, { paintedSeconds: measure() });
}

/**
 * Runs in the page. Presses a handle, and waits for the output of its command.
 * @param {string} selector
 * @returns {Promise<{ code: number, command_s: number }>}
 */
function pressHandle(selector) {
  const { bench } = /** @type {any} */ (globalThis);
  return new Promise((resolve) => {
    bench.answer = { resolve };
    document.querySelector(selector)?.dispatchEvent(new MouseEvent("click", { bubbles: true }));
  });
}

/**
 * Measures the mean time from a key press to the next scene's picture, or else the time to open a lesson.
 * @param {Build} build
 * @param {number} slowdown
 */
async function nextScene(build, slowdown) {
  if (!(await hasLecture(build))) return WAITS.lesson(build, slowdown);

  return build.inTab(slowdown, async (/** @type {Page} */ page) => {
    await page.addInitScript(markDrawnScene);
    await openLive(page, `${build.url}#scene/1`, { selector: ".present-steps" });

    let seconds = 0;
    for (let scene = 2; scene <= SCENE_COUNT; scene++) {
      await page.waitForTimeout(TALK_MS);
      seconds += await page.evaluate(timeNextScene, scene);
    }
    return { wait_s: seconds / (SCENE_COUNT - 1) };
  });
}

/** Runs in the page. Records which scene's objects have arrived, because an older build first draws its diagram without them. */
function markDrawnScene() {
  let opened = 0;
  window.Worker = class extends Worker {
    /** @param {ConstructorParameters<typeof Worker>} parameters */
    constructor(...parameters) {
      super(...parameters);
      this.addEventListener("message", ({ data }) => {
        if (data.Ready?.scene) opened = data.Ready.scene.scene + 1;
        if (data.Frame?.views.length) document.body.dataset.drawnScene = String(opened);
      });
    }
  };
}

/**
 * Runs in the page. Presses Shift-Page Down, and returns the seconds until a frame shows that scene's diagram.
 * @param {number} scene
 * @returns {Promise<number>}
 */
async function timeNextScene(scene) {
  const nextFrame = () => new Promise(requestAnimationFrame);
  const drawing = () => document.querySelector(".stage .drawing")?.textContent;
  const before = drawing();

  const begunMs = performance.now();
  document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "PageDown", shiftKey: true, bubbles: true }));
  while (document.body.dataset.drawnScene !== String(scene) || !drawing() || drawing() === before) await nextFrame();
  await nextFrame();
  return (performance.now() - begunMs) / 1000;
}

/**
 * Measures the lowest frame rate of the busiest steps, or else that of the `frames` benchmark.
 * @param {Build} build
 * @param {number} slowdown
 */
async function sceneFrames(build, slowdown) {
  if (!(await hasLecture(build))) return rolloutFrameRate(build.url, slowdown);

  try {
    const { page } = await open("", { url: `${build.url}#scene/1` });
    await page.addInitScript(playWholeSteps, STAGE_END_MS);
    await page.reload();

    const results = [];
    for (const step of BUSY_STEPS) {
      await page.locator(".present-steps").waitFor();
      await page.evaluate((address) => (location.hash = address), step);
      results.push(await frameRate(page, slowdown));
    }
    return results.reduce((worst, result) => (result.frames_per_s < worst.frames_per_s ? result : worst));
  } finally {
    await closePages();
  }
}

/**
 * Runs in the page. Presses Page Down at the end of each stage, and Play at the end of the step, so that a step moves as it does
 * in a build without stages. There too, it presses Play if a step ends paused.
 * @param {number} delayMs
 */
function playWholeSteps(delayMs) {
  /** @type {{ steps: { stages?: unknown[] }[] }[]} */
  let scenes = [];
  /** @type {{ scene: number, step: number, stage: number } | undefined} The stage that has yet to end. */
  let playing;
  let timer = 0;

  const next = () => document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "PageDown", bubbles: true }));
  const runOn = () => document.querySelector('.play[aria-label="Resume"]')?.dispatchEvent(new MouseEvent("click", { bubbles: true }));

  /** @param {MessageEvent} event */
  function onMessage({ data }) {
    scenes = data.Scene?.Outline ?? scenes;
    const opened = data.Ready?.scene ?? data.Scene?.Continued?.address;
    if (opened) {
      clearTimeout(timer);
      // The first scene is open only while the page starts.
      playing = opened.scene > 0 ? opened : undefined;
    }
    if (!playing || !data.Scene?.Status?.is_finished) return;

    const { stages = [] } = scenes[playing.scene].steps[playing.step];
    timer = window.setTimeout(playing.stage + 1 < stages.length ? next : runOn, delayMs);
    playing = undefined;
  }

  window.Worker = class extends Worker {
    /** @param {ConstructorParameters<typeof Worker>} parameters */
    constructor(...parameters) {
      super(...parameters);
      this.addEventListener("message", onMessage);
    }
  };
}
