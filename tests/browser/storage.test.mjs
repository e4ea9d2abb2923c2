// Saved runs: tabs, All clusters, storage that fails, earlier releases' storage, killed tabs and failed downloads.
//
// ORRERY_KILLS sets how often the tab is killed (default 3), and ORRERY_SEED chooses the moments.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { randomStream } from "../../web/tools/random.js";
import { advance, advanceUntil } from "./clock.mjs";
import { autosaved, door, drop, myCluster, storedRun, storedRuns } from "./hands.mjs";
import { alive, assertQuiet, baseUrl, close, newProfile, open, play, press, type, violations, waitForOutline } from "./harness.mjs";
import { faults } from "./layout.mjs";
import { lessonFile } from "./lesson-files.mjs";

after(close);

const RESUMED = "Your cluster is as it was last saved.";
const fixture = (name) => readFileSync(new URL(`../compat/${name}`, import.meta.url), "utf8");
const printed = (page, text) => page.locator(".terminal pre", { hasText: text }).last().waitFor();

/** Creates a ConfigMap with the label that `marks` looks for. */
async function mark(page, name) {
  await type(page, `kubectl create configmap mark-${name}`);
  await printed(page, `configmap/mark-${name} created`);
}

let queries = 0;
/** Returns the names that were passed to `mark` in the page's cluster. */
async function marks(page) {
  const end = `end${++queries}.`;
  await type(page, `echo $(kubectl get configmap -o name) ${end}`);
  const text = await page.locator(".terminal pre", { hasText: end }).last().textContent();
  return [...text.matchAll(/mark-(\w+)/g)].map(([, name]) => name);
}

async function newTab(context) {
  const page = await context.newPage();
  await page.goto(await baseUrl());
  await waitForOutline(page, "the cluster", alive);
  return page;
}

async function download(page, click) {
  const [file] = await Promise.all([page.waitForEvent("download"), click()]);
  return readFileSync(await file.path(), "utf8");
}

test("each tab gets its own run back, and so does a duplicated tab", async () => {
  const { page: a, context } = await play("", { fresh: true });
  const b = await newTab(context);
  await mark(a, "a");
  await mark(b, "b");
  await autosaved(a, "mark-a");
  // Like Duplicate Tab, `window.open` copies session storage.
  const [copy] = await Promise.all([context.waitForEvent("page"), a.evaluate(() => void window.open(location.href))]);
  await copy.getByText(RESUMED).waitFor();
  await mark(copy, "copy");
  for (const name of ["a", "b", "copy"]) await autosaved(a, `mark-${name}`);
  for (const [page, expected] of [[copy, ["a", "copy"]], [b, ["b"]], [a, ["a"]]]) {
    await page.reload();
    await page.getByText(RESUMED).waitFor();
    assert.deepEqual(await marks(page), expected);
    await page.close();
  }
});

test("All clusters names, reopens, downloads and deletes runs", async () => {
  const opened = await play("", { fresh: true });
  const { page } = opened;
  await mark(page, "first");
  await myCluster(page, "New cluster");
  await press(page, "Start empty");
  await page.getByText("Your previous cluster was saved.").waitFor();
  await mark(page, "second");
  await autosaved(page, "mark-second");
  const row = (name) => page.locator(".saved-runs li", { hasText: `mark-${name}` });
  await myCluster(page, "All clusters");
  await row("first").getByLabel("Cluster name").fill("<b>Shop</b>");
  await storedRun(page, ({ name }) => name === "<b>Shop</b>");
  assert.deepEqual([await faults(page), await violations(page)], [[], []]);
  const file = await download(page, () => press(row("first"), "Download"));
  assert.match(file, /^# A run of Orrery\.[^]*create configmap mark-first[^]*# end\n$/);

  await press(row("second"), "Delete");
  await press(row("second"), "Delete permanently");
  await press(row("first"), "Open");
  await page.getByText(RESUMED).waitFor();
  await page.reload();
  await page.getByText(RESUMED).waitFor();
  assert.deepEqual(await marks(page), ["first"]);
  assert.deepEqual((await storedRuns(page)).map(({ name }) => name), ["<b>Shop</b>"]);
  assertQuiet(opened);
});

test("the plain address offers the cluster that was changed last, which is listed under its file", async () => {
  const { page, context } = await play("", { fresh: true });
  await mark(page, "old");
  await autosaved(page, "mark-old");
  await page.evaluate(() => history.pushState(null, "", "#own/9"));
  await page.reload();
  await page.getByText("The run at this address isn't saved in this browser").waitFor();
  await mark(page, "new");
  await drop(page, { "crash.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: crash}\n" });
  await storedRun(page, ({ key, editor }) => key === "#own/9" && editor?.tabs.length > 0);

  const later = await newTab(context);
  await press(later.getByRole("status").filter({ hasText: `${RESUMED} Another of your clusters has more recent changes.` }), "Open");
  await later.waitForURL(/#own\/9/);
  await later.getByText("Your draft of crash.yaml was restored.").waitFor();

  await myCluster(later, "All clusters");
  await later.locator(".saved-runs li", { hasText: "mark-new" }).getByPlaceholder("crash.yaml").waitFor();
  assert.equal(await later.locator(".saved-runs input:focus").count(), 0, "a phone's keyboard stays closed");
});

const BROKEN_STORAGE = {
  full: () => {
    const { put } = IDBObjectStore.prototype;
    IDBObjectStore.prototype.put = function (value) {
      put.call(this, value);
      this.transaction.abort();
    };
  },
  unavailable: () => Object.defineProperty(globalThis, "indexedDB", { value: undefined }),
};

for (const [state, init] of Object.entries(BROKEN_STORAGE)) {
  test(`the page offers a file if IndexedDB is ${state}, and a reload still works`, async () => {
    const opened = await play("", { fresh: true, init });
    const { page } = opened;
    await mark(page, "own");
    const notice = page.getByRole("alert").filter({ hasText: "can't be saved" });
    assert.match(await download(page, () => press(notice, "Save as file")), /mark-own/);
    await page.reload();
    await waitForOutline(page, "the cluster", alive);
    assert.deepEqual(await marks(page), ["own"]);
    assertQuiet(opened);
  });
}

test("a save that times out is repeated, and isn't reported as full storage", async () => {
  const { page } = await play("", { fresh: true });
  await mark(page, "first");
  await autosaved(page, "mark-first");
  // The next save gets no answer, and its time is up at once.
  await page.evaluate(() => {
    const { transaction } = IDBDatabase.prototype;
    IDBDatabase.prototype.transaction = function (...args) {
      if (args[1] !== "readwrite") return transaction.apply(this, args);
      IDBDatabase.prototype.transaction = transaction;

      const wait = globalThis.setTimeout;
      globalThis.setTimeout = (expire, _, reason) => {
        globalThis.setTimeout = wait;
        return wait(expire, 0, reason);
      };
      return { objectStore: () => ({ get: () => ({}) }) };
    };
  });
  await mark(page, "slow");
  await autosaved(page, "mark-slow");
  assert.equal(await page.getByText("can't be saved").count(), 0);
});

test("a run that outgrows a link says so at once, in Share and after a reload", async () => {
  const { page } = await play("", { fresh: true });
  await myCluster(page, "New cluster");
  await page.locator("[name=nodes]").fill("0");
  for (const box of await page.getByRole("dialog").getByRole("checkbox").all()) await box.uncheck();
  await press(page, "Start empty");
  await storedRun(page);
  await mark(page, "long");
  await autosaved(page, "mark-long");
  await advanceUntil(page, page.getByRole("alert").getByText("too long for a link"), { stepSeconds: 3_600, secondsMax: 48 * 3_600 });
  await storedRun(page, ({ unsavedUntil }) => unsavedUntil);
  await press(page.getByRole("alert"), "Share");
  await page.getByRole("dialog").getByText("too long for a link").waitFor();
  assert.match(await download(page, () => press(page.getByRole("dialog"), "Save as file")), /mark-long/);
  await page.reload();
  await page.getByText(/^Restored at .* with all your commands.* too long to replay/).waitFor();
  assert.deepEqual(await marks(page), ["long"]);
});

test("runs and settings that earlier releases stored are imported once", async () => {
  const [lesson, recording] = fixture("left.txt").trim().split("\n");
  const [replaced] = fixture("links.txt").split("\n");
  const stored = { theme: "dark", run: `\n${recording}`, "run-of-link": `#lesson/self-heal\n${lesson}`, "run-before": replaced };
  const { page } = await open("", { fresh: true, init: `Object.assign(localStorage, ${JSON.stringify(stored)})` });
  await page.getByLabel("Step instructions").waitFor({ state: "attached" });
  await type(page, "kubectl get configmap a -o name");
  await printed(page, "configmap/a");
  await autosaved(page, "get configmap a");
  const keys = async () => (await storedRuns(page)).map(({ key, text }) => key || (text === replaced ? "replaced" : "main")).toSorted();
  assert.equal(await page.locator("html").getAttribute("data-theme"), "dark");
  assert.deepEqual(await keys(), ["#lesson/self-heal", "main", "replaced"]);
  await page.evaluate(() => (location.hash = "#lesson/self-heal"));
  await page.getByRole("button", { name: "Next step", disabled: false }).waitFor();

  await myCluster(page, "All clusters");
  await press(page.locator(".saved-runs li").last(), "Delete");
  await press(page, "Delete permanently");
  assert.deepEqual(await keys(), ["#lesson/self-heal", "main"]);
  await page.reload();
  await myCluster(page, "All clusters");
  assert.deepEqual(await keys(), ["#lesson/self-heal", "main"]);
});

test("a lesson that can't be downloaded is reported, and opens on the next click", async () => {
  const context = await newProfile({ reducedMotion: "reduce" });
  const page = await newTab(context);
  await mark(page, "own");
  await context.route(/late-/, (route) => route.abort());
  await press(page, "Learn");
  await page.getByRole("heading", { name: "Workloads" }).click();
  const { title } = lessonFile("job");
  const lesson = page.getByRole("button", { name: title });
  await lesson.click();
  await page.getByRole("alert").filter({ hasText: `the lesson "job" couldn't be downloaded` }).getByRole("button", { name: "Try again" }).waitFor();
  await context.unrouteAll();
  await lesson.click();
  await page.getByRole("heading", { name: title }).waitFor();
  await press(page, "Previous cluster");
  await page.getByText(RESUMED).waitFor();
  await door(page, "Playground");

  // A command waits for the data that it needs, instead of running without it.
  await context.route(/late-/, (route) => route.abort());
  await type(page, "kubectl explain pods.spec.hostname");
  await page.getByRole("alert").getByText("Orrery keeps trying").waitFor();
  await context.unrouteAll();
  await printed(page, "The name of the host");
  assert.deepEqual(await marks(page), ["own"]);
});

test("a command for a figure waits until its lesson has opened", async () => {
  const page = await (await newProfile({ realTime: true })).newPage();
  const url = `${await baseUrl()}article.html`;
  const body = '<script type="module" src="embed/orrery.js"></script><orrery-cluster src="#lesson/self-heal"></orrery-cluster>';
  await page.route(url, (route) => route.fulfill({ contentType: "text/html", body }));
  await page.goto(url);
  const { text } = await page.evaluate(async () => {
    await customElements.whenDefined("orrery-cluster");
    return document.querySelector("orrery-cluster").run("kubectl get deployment web");
  });
  assert.match(text, /web +3\/3/);
});

/** How much of the latest work a killed tab may lose. */
const LOSS_MS_MAX = 2_000;
const KILLS = Number(process.env.ORRERY_KILLS ?? 3);

const BEAT_MS = 100;

/**
 * Starts a stopwatch that leaves out the time in which a busy machine stalls the tab, its worker or IndexedDB. No autosave
 * could make up for that. Each beat waits for all three, and counts as at most two beats.
 */
function startStopwatch(page) {
  const stopwatch = { ms: 0, isRunning: true };
  const run = async () => {
    while (stopwatch.isRunning) {
      const begun = Date.now();
      await page.evaluate((ms) => new Promise((resolve) => setTimeout(resolve, ms)), BEAT_MS);
      await advance(page, 0);
      await storedRuns(page);
      stopwatch.ms += Math.min(Date.now() - begun, 2 * BEAT_MS);
    }
  };
  stopwatch.stopped = run();
  return stopwatch;
}

test(`killing the tab at ${KILLS} random moments loses at most two seconds of work`, async (t) => {
  const below = randomStream(Number(process.env.ORRERY_SEED ?? 1));
  const random = () => below(1_000) / 1_000;
  const context = await newProfile({ reducedMotion: "reduce" });
  /** The marks that must have survived. */
  const due = [];
  let [count, worstMs] = [0, 0];
  let confirmed = [];
  for (let kill = 0; ; kill++) {
    const page = await newTab(context);
    const found = await marks(page);
    assert.deepEqual(due.filter((name) => !found.includes(name)), [], `lost in kill ${kill}`);
    for (const { name, ageMs } of confirmed) {
      if (found.includes(name)) due.push(name);
      else worstMs = Math.max(worstMs, ageMs);
    }
    assert.ok(worstMs <= LOSS_MS_MAX, `kill ${kill} lost a command that was ${worstMs} ms old`);
    if (kill === KILLS) break;

    // Commands follow each other without a pause, which must not postpone saving.
    const session = await context.newCDPSession(page);
    const times = [];
    const stopwatch = startStopwatch(page);
    const endMs = LOSS_MS_MAX * (0.5 + 1.5 * random());
    while (stopwatch.ms < endMs) {
      await mark(page, ++count);
      times.push([String(count), stopwatch.ms]);
    }

    const killMs = stopwatch.ms + 500 * random();
    await advanceUntil(page, () => stopwatch.ms >= killMs, { secondsMax: 0 });
    stopwatch.isRunning = false;
    await stopwatch.stopped;
    confirmed = times.map(([name, at]) => ({ name, ageMs: stopwatch.ms - at }));
    // A crash runs no `pagehide` handler, and never answers.
    session.send("Page.crash").catch(() => {});
    await page.waitForEvent("crash");
    await page.close();
  }
  t.diagnostic(`${due.length} of ${count} commands survived; the oldest lost one was ${worstMs} ms old`);
});
