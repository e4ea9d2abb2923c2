// @ts-check
// The page's part in saving a whole run: its bookmarks, its terminal and the warning about failed saves.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { after, test } from "node:test";
import { storedRun } from "./hands.mjs";
import { assertQuiet, close, open, openTab, play, press, type } from "./harness.mjs";

/** @typedef {import("playwright-core").Page} Page */

after(close);

/** @type {(page: Page, name: string) => import("playwright-core").Locator} */
const created = (page, name) => page.locator(".terminal pre", { hasText: `configmap/${name} created` });

/** @type {(page: Page, name: string) => Promise<void>} */
async function create(page, name) {
  await type(page, `kubectl create configmap ${name}`);
  await created(page, name).waitFor();
}

test("a restored command can be followed", async () => {
  const { page } = await play("", { fresh: true });
  await type(page, "kubectl get pods");
  await type(page, "kubectl scale deployment web --replicas=4");
  await create(page, "later");
  await storedRun(page, ({ text }) => text.includes("configmap later"));

  await page.reload();
  await page.getByText("Your cluster is as it was last saved.").waitFor();
  await openTab(page, "Terminal");
  await page.locator(".typed", { hasText: "kubectl scale" }).getByRole("button", { name: "Follow" }).click();
  await page.locator("#told", { hasText: "scale" }).waitFor();
});

test("a prepared demo keeps its branch, bookmark and output through a lesson and a reload", async () => {
  const opened = await play("", { fresh: true });
  const { page } = opened;
  await create(page, "prepared");
  await page.locator(".stage [role=application]").press("m");
  await page.locator(".undo button").first().click();
  await create(page, "improvised");
  await storedRun(page, ({ text }) => text.includes("improvised"));

  await page.evaluate(() => (location.hash = "#lesson/self-heal"));
  await created(page, "prepared").waitFor({ state: "detached" });
  for (const comeBack of [() => page.goBack(), () => page.reload()]) {
    await comeBack();
    await page.getByText("Your cluster is as it was last saved.").waitFor();
    for (const name of ["prepared", "improvised"]) await created(page, name).waitFor({ state: "attached" });
  }

  await openTab(page, "History");
  await press(page, "Switch");
  await type(page, "kubectl get configmap prepared -o jsonpath='found {.metadata.name}'");
  await page.locator(".terminal pre", { hasText: "found prepared" }).waitFor();
  await storedRun(page, ({ text }) => text.includes("found") && text.includes('"bookmarks":[[0,'));

  page.once("dialog", (/** @type {import("playwright-core").Dialog} */ dialog) => dialog.accept());
  await openTab(page, "History");
  await press(page, "Delete");
  await page.locator(".branch-list").waitFor({ state: "detached" });
  assertQuiet(opened);
});

test("a command that waits for a replay is offered again after a reload", async () => {
  const link = execFileSync(process.env.ORRERY ?? "target/debug/orrery", ["link", "tests/browser/slow-programs.yaml"], { encoding: "utf8" });
  const { page, context } = await open(link.trim(), { realTime: true });
  await page.locator(".toast:has(progress)").waitFor();
  await type(page, "kubectl create configmap early");
  await storedRun(page, ({ text }) => text.includes("configmap early"));

  await page.reload();
  await page.locator(".toast:has(progress)").waitFor();
  await openTab(page, "Terminal");
  await press(page, "Run command");
  await page.locator(".terminal").getByText("Running.").waitFor();
  assert.deepEqual(await page.locator(".terminal .typed").allTextContents(), ["$ kubectl create configmap early"]);
  await context.close();
});

test("a command that waits for a replay survives a reload that comes before any save", async () => {
  const link = execFileSync(process.env.ORRERY ?? "target/debug/orrery", ["link", "tests/browser/slow-programs.yaml"], { encoding: "utf8" });
  const { page, context } = await open(link.trim(), { realTime: true });
  await page.locator(".toast:has(progress)").waitFor();

  // Saving needs the worker, which from here on hears nothing. The space keeps the line out of the history.
  await page.evaluate(() => void (Worker.prototype.postMessage = () => {}));
  await type(page, " kubectl create configmap early");
  await page.locator(".terminal .typed").waitFor();

  await page.reload();
  await page.locator(".toast:has(progress)").waitFor();
  await openTab(page, "Terminal");
  await page.getByRole("button", { name: "Run command" }).waitFor();
  assert.match(await page.locator(".terminal .typed").innerText(), /kubectl create configmap early/);
  await storedRun(page, ({ text }) => text.includes("configmap early"));
  await context.close();
});

test("another browser's address says why it opens the default cluster", async () => {
  const { page } = await open("#own/6");
  await page.getByText("The run at this address isn't saved in this browser").waitFor();
});

test("another browser's address leaves the open run as it is", async () => {
  const { page } = await open("#lesson/self-heal");
  await page.locator(".lesson .prose").first().waitFor();
  await page.evaluate(() => void (location.hash = "#own/6"));
  await page.getByText("The run at this address isn't saved in this browser").waitFor();
  await page.waitForFunction(() => location.hash === "#lesson/self-heal");
});

test("the warning about storage goes away once saving works again", async () => {
  const { page } = await play("", { fresh: true });
  const put = await page.evaluateHandle(() => IDBObjectStore.prototype.put);
  await page.evaluate(() => {
    IDBObjectStore.prototype.put = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
  });
  await create(page, "first");
  const warning = page.getByRole("alert").filter({ hasText: "can't be saved" });
  await warning.waitFor();

  await put.evaluate((/** @type {IDBObjectStore["put"]} */ original) => void (IDBObjectStore.prototype.put = original));
  await create(page, "second");
  await warning.waitFor({ state: "detached" });
});
