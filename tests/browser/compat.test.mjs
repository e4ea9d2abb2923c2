// What earlier releases saved and only the page can read: browser storage, embed code, a progress code and a presentation link.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { replaceText } from "./editor-text.mjs";
import { advanceUntil } from "./clock.mjs";
import { door, drop, present } from "./hands.mjs";
import { assertQuiet, baseUrl, close, newProfile, open, openTab, play, press, type } from "./harness.mjs";

after(close);

const fixture = (name, release = "6a373d20") => readFileSync(new URL(`../compat/${release}/${name}`, import.meta.url), "utf8");

/** Fills the browser's storage before the page's scripts run. The page's connection queues behind the database upgrade. */
function restore(saved) {
  if (window !== top) return;

  for (const area of ["localStorage", "sessionStorage"]) Object.assign(window[area], saved[area]);

  const request = indexedDB.open(`orrery:${new URL(".", location.href).pathname}`, 1);
  request.onupgradeneeded = () => {
    for (const name of ["imported", "runs"]) {
      const store = request.result.createObjectStore(name, { keyPath: "id" });
      for (const record of saved[name] ?? []) store.put(record);
    }
  };
  request.onsuccess = () => request.result.close();
}

test("stored runs, editor files and exam progress still open", async () => {
  const saved = JSON.parse(fixture("storage.json"));
  // Move the exam's start into the past, so that its time is up whatever today's date is.
  saved.localStorage["orrery:exam"] = saved.localStorage["orrery:exam"].replace(/^v2 \d+/, "v2 1");
  const opened = await open("", { fresh: true, init: `(${restore})(${JSON.stringify(saved)})` });
  const { page } = opened;

  // The page ends the exam by itself, so wait for that first.
  await page.getByText("Your score: 42%").waitFor({ state: "attached" });
  await press(page, "Learn");
  await page.getByText("Your score: 42%").waitFor();
  await door(page, "Playground");

  await type(page, "kubectl get configmap saved -o yaml");
  await page.locator(".terminal pre", { hasText: "color: green" }).waitFor();

  await openTab(page, "Files");
  await page.locator(".rich").getByText("not-applied-yet").waitFor();
  await page.getByRole("tab", { name: "values.yaml" }).click();
  await page.getByRole("textbox", { name: "Rendered manifests" }).getByText("RED").waitFor();

  // The files now belong to the run, so the old copies don't come back.
  await replaceText(page.getByRole("textbox", { name: "values.yaml" }), "color: blue");
  await page.getByRole("textbox", { name: "Rendered manifests" }).getByText("BLUE").waitFor();
  await page.waitForFunction(() => Object.keys(localStorage).some((key) => key.endsWith("files-migrated")));
  await page.reload();
  await type(page, "echo $(ls) $(cat app/values.yaml app/.env)");
  await page.locator(".terminal pre", { hasText: "app draft.yaml color: blueTOKEN=example" }).waitFor();
  assertQuiet(opened);
});

test("a folder, a downloaded course and a lesson draft that f2b31c35 stored open without the network", async () => {
  const saved = JSON.parse(fixture("storage.json", "f2b31c35"));
  const [course, draft] = ["#from/", "#own/lesson-"].map((prefix) => saved.runs.find(({ key }) => key.startsWith(prefix)).key);
  const opened = await open("", { fresh: true, init: `(${restore})(${JSON.stringify(saved)})` });
  const { page, context } = opened;
  const go = (hash) => page.evaluate((hash) => void (location.hash = hash), hash);
  const prints = (text) => advanceUntil(page, page.locator(".terminal pre", { hasText: text }));
  await context.route(`${new URL(course.replace("#from/", "")).origin}/**`, (route) => route.abort());

  await type(page, "echo $(kubectl get configmap berths -o jsonpath={.data.free}) $(cat app/notes/todo.txt later.yaml)");
  await prints("four Repaint the gangway note: not-applied-yet");

  await go(course);
  await page.getByRole("button", { name: "Run again" }).waitFor();
  await type(page, "kubectl wait --for=condition=Ready pod/tides && kubectl logs tides");
  await prints("tides 1.0 is listening");
  await press(page, "Next: Expose");
  await page.getByText("kubectl create namespace harbor").waitFor();

  await go(draft);
  // The outline becomes a menu as soon as the draft's file opens in the editor.
  await page.getByText("Store the timetable").first().waitFor({ state: "attached" });
  await type(page, "echo $(cat glossary.txt; grep kind board.yaml)");
  await prints("A berth is where a ferry docks kind: Service");
  assertQuiet(opened);
});

test("notes and an edited lecture that f14bd5c7 stored keep their text and scenes", async () => {
  const opened = await open("", { fresh: true, init: `(${restore})(${fixture("storage.json", "f14bd5c7")})` });
  const { page } = opened;
  const daemonSetScene = page.getByRole("region", { name: "Live scene" }).locator("#told", { hasText: "Each node needs an agent" });
  await page.getByText("Every pier has a lighthouse.").waitFor();
  await daemonSetScene.waitFor();

  // The edit added a section to the lecture's 20.
  await page.evaluate(() => void (location.hash = "#own/1"));
  await advanceUntil(page, page.getByRole("heading", { name: "Lighthouses" }));
  await press(page, "Present these notes");
  await page.locator("#overview", { hasText: /1\D+21/ }).waitFor();
  await page.locator("#told", { hasText: "Each node needs an agent" }).waitFor();
  assertQuiet(opened);
});

test("the embed code that f14bd5c7 copied plays its scene", async () => {
  const base = await baseUrl();
  const body = fixture("scene-embed.html", "f14bd5c7").replace(/http:[^"]+\/sub\/path\//, base);
  const page = await (await newProfile({ realTime: true, reducedMotion: "reduce" })).newPage();
  await page.route(`${base}article.html`, (route) => route.fulfill({ contentType: "text/html", body }));
  await page.goto(`${base}article.html`);
  await page.locator("orrery-cluster:defined").click();

  const frame = page.frameLocator("orrery-cluster iframe");
  await press(frame, "Unlabel");
  await frame.locator(".present-last", { hasText: "pod/web-c unlabeled" }).waitFor();
});

test("a presentation link keeps its bookmark, and a progress code its incident", async () => {
  const [, link] = /^presentation (.+)$/m.exec(fixture("links.txt"));
  const { page } = await open(link);
  await page.locator('.stage [data-key^="pod/default/web-"]').nth(4).waitFor();

  await press(page, "Learn");
  await page.getByLabel("Enter a progress code").fill(fixture("progress-code.txt").trim());
  await page.keyboard.press("Enter");
  await page.getByRole("button", { name: /^Learning path 1\// }).waitFor();

  await present(page);
  await page.keyboard.press("PageDown");
  await page.locator("#told").getByText("Scale to five").waitFor();
});

for (const release of ["9a0c7461", "d3f79be5"]) {
  test(`a run file of ${release} keeps its styled output and its bookmark`, async () => {
    const { page } = await play();
    await drop(page, { "run.txt": fixture("branches-run.txt", release) });
    await page.getByText("Opened at").waitFor();
    await openTab(page, "Terminal");

    const style = (text, name) => page.locator(".terminal pre").getByText(text, { exact: true }).evaluate((piece, name) => getComputedStyle(piece)[name], name);
    assert.ok(Number(await style("red", "fontWeight")) > 400);
    assert.equal(await style("blue", "backgroundColor"), "rgb(0, 0, 255)");

    await present(page);
    await page.keyboard.press("PageDown");
    await page.locator("#told").getByText("create configmap kept").waitFor();
  });
}

test("a slide's address of 9a0c7461 opens that slide of the link's notes", async () => {
  const [, address] = /^slide (.+)$/m.exec(fixture("addresses.txt", "9a0c7461"));
  const { page } = await open(address);
  await page.locator("#overview", { hasText: /2\D+2/ }).waitFor();
  await page.getByText("The tide turns twice a day.").filter({ visible: true }).first().waitFor();
});

test("the cluster, settings, lesson, deck and exam that d3f79be5 stored still open", async () => {
  const saved = JSON.parse(fixture("storage.json", "d3f79be5"));
  // Move the exam's start to the present, so that it's still running whatever today's date is.
  const exam = Object.keys(saved.localStorage).find((key) => saved.localStorage[key].startsWith("v2 "));
  saved.localStorage[exam] = saved.localStorage[exam].replace(/^v2 \d+/, `v2 ${Math.floor(Date.now() / 1000)}`);
  const opened = await open("", { fresh: true, init: `(${restore})(${JSON.stringify(saved)})` });
  const { page } = opened;
  const go = (hash) => page.evaluate((hash) => void (location.hash = hash), hash);

  await page.locator(".timeline span.fork").waitFor({ state: "attached" });
  assert.equal(await page.locator("html").getAttribute("data-theme"), "dark");
  await openTab(page, "Terminal");
  await page.locator(".terminal pre", { hasText: "configmap/kept created" }).waitFor();
  await page.locator("#command").press("ArrowUp");
  assert.match(await page.locator("#command").inputValue(), /^kubectl /);

  await go("#lesson/self-heal");
  await page.locator(".lesson .prose", { hasText: "--replicas=5" }).waitFor();

  await go(/^slide (.+)$/m.exec(fixture("links.txt", "d3f79be5"))[1]);
  await page.locator(".deck-slide", { hasText: "The tide turns twice a day." }).waitFor();

  await go("#class/no-hints/no-solution/part/exam-fix-dns/exam/30/exam-fix-dns");
  await page.locator(".terminal .typed", { hasText: "set selector" }).waitFor();
  page.once("dialog", (dialog) => dialog.accept());
  await press(page, "End exam");
  await page.getByText("Send this code to your teacher").waitFor();
  assertQuiet(opened);
});

test("the guide of d3f79be5 keeps its addresses and its solved chapter", async () => {
  const base = await baseUrl();
  const context = await newProfile();
  for (const line of fixture("guide-addresses.txt", "d3f79be5").trim().split("\n")) {
    const [chapter, scene] = line.split(" ");
    const response = await context.request.get(base + chapter);
    assert.ok((await response.text()).includes(`${scene}"`), line);
  }

  const { localStorage: stored } = JSON.parse(fixture("storage.json", "d3f79be5"));
  await context.addInitScript((stored) => void Object.assign(localStorage, stored), stored);
  const page = await context.newPage();
  await page.goto(`${base}guide/`);
  assert.equal(await page.locator("a.is-done").getAttribute("href"), "labels/");

  await page.goto(`${base}#learn`);
  assert.equal(await page.locator(".card.done").getAttribute("href"), "guide/labels/");
});

test("an article for d3f79be5 opens its stage, starts its task and presses a handle", async () => {
  const address = `${await baseUrl()}article.html`;
  const page = await (await newProfile({ realTime: true, reducedMotion: "reduce" })).newPage();
  await page.route(address, (route) => route.fulfill({ contentType: "text/html", body: fixture("bare-embed.html", "d3f79be5") }));
  await page.goto(address);

  await press(page, "Start");
  await page.getByText(/^\d+ of \d+ bytes$/).waitFor();
  const frame = page.frameLocator("orrery-cluster iframe");
  await frame.locator(".present-last", { hasText: "--replicas=2" }).waitFor();
  assert.equal(await frame.getByRole("button", { name: "Next" }).count(), 0);

  await press(page, "Start the task");
  await page.getByText("passed: false").waitFor();
  await press(page, "Solve the task");
  await page.getByText("passed: true").waitFor();
});
