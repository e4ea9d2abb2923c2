// The warning about unsaved changes, the question before the tab closes, and commands that run across a reload.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { advance, advanceUntil } from "./clock.mjs";
import { autosaved, myCluster, storedRun } from "./hands.mjs";
import { assertQuiet, close, open, play, press, type } from "./harness.mjs";
import { hookStorage, setStorageFull } from "./full-storage.mjs";

after(close);

const warningOf = (page) => page.getByRole("alert").filter({ hasText: "can't be saved" });
const asksBeforeClosing = (page) => page.evaluate(() => !dispatchEvent(new Event("beforeunload", { cancelable: true })));
const goTo = (page, fragment) => page.evaluate((fragment) => void (location.hash = fragment), fragment);
const output = (page, text) => page.locator(".terminal pre", { hasText: text });

/** Opens the playground, and makes a change that the storage refuses. */
async function playUnsaved() {
  const opened = await play("", { fresh: true, init: hookStorage });
  await setStorageFull(opened.page, true);
  await type(opened.page, "kubectl create configmap precious");
  await warningOf(opened.page).waitFor();
  return opened;
}

test("the warning about a run stays in other activities until that run is downloaded", async () => {
  const opened = await playUnsaved();
  const { page } = opened;
  await goTo(page, "#lesson/self-heal");
  await page.getByText("Only this tab has your previous cluster.").waitFor();
  await warningOf(page).getByText("A cluster that you left").waitFor();

  await goTo(page, "#scene/2");
  await page.locator(".presenting .drawing").first().waitFor();
  assert.equal(await asksBeforeClosing(page), true);

  const [file] = await Promise.all([page.waitForEvent("download"), press(warningOf(page), "Save as file")]);
  assert.match(readFileSync(await file.path(), "utf8"), /create configmap precious/);
  await warningOf(page).waitFor({ state: "detached" });
  assert.equal(await asksBeforeClosing(page), false);
  assertQuiet(opened);
});

test("a run that was left is stored once the storage has room, even after a reload", async () => {
  const { page } = await playUnsaved();
  await goTo(page, "#lesson/self-heal");
  await warningOf(page).getByText("A cluster that you left").waitFor();
  const [question] = await Promise.all([page.waitForEvent("dialog").then(async (dialog) => (await dialog.accept(), dialog)), page.reload()]);
  assert.equal(question.type(), "beforeunload");

  await warningOf(page).waitFor();
  await myCluster(page, "All clusters");
  await page.locator(".saved-runs li", { hasText: "precious" }).getByText("Not saved").waitFor();
  assert.equal(await page.getByText("saved in this browser. Select").count(), 0);

  await setStorageFull(page, false);
  await autosaved(page, "precious");
  await page.getByText("These clusters are saved in this browser.").waitFor();
  assert.deepEqual([await warningOf(page).count(), await asksBeforeClosing(page)], [0, false]);
});

test("closing doesn't ask once a change is saved, or in a figure", async () => {
  const { page, release } = await play();
  await type(page, "kubectl create configmap ordinary");
  await autosaved(page, "ordinary");
  await page.waitForFunction(() => globalThis.orreryRuns.savingState().unsaved.length === 0);
  assert.equal(await asksBeforeClosing(page), false);
  await release();

  const { page: figure } = await open("?embed=1&terminal=1", { fresh: true, init: hookStorage });
  await setStorageFull(figure, true);
  await figure.locator("#command").fill("kubectl create configmap passing");
  await figure.keyboard.press("Enter");
  await output(figure, "passing created").waitFor();
  assert.deepEqual([await warningOf(figure).count(), await asksBeforeClosing(figure)], [0, false]);
});

test("after a reload, each tab's command goes on in its place, and can be stopped", async () => {
  const opened = await play();
  const { page } = opened;
  await type(page, "sleep 25; kubectl create configmap late; echo done");
  await press(page, "Split terminal");
  await type(page, "i=0; while true; do i=$((i+1)); echo tick $i; sleep 5; done");
  await storedRun(page, ({ text }) => text.includes("tick 1"));

  await page.reload();
  await advanceUntil(page, output(page, "tick 2"), { stepSeconds: 1 });
  assert.equal(await page.locator(".shell.open pre").textContent(), "tick 1\ntick 2\n");
  await page.locator("#command").press("Control+c");
  await output(page, "^C").waitFor();

  await advanceUntil(page, output(page, "done"));
  assert.equal(await page.locator(".shell:first-child .typed").count(), 1);
  assert.equal(await page.getByRole("button", { name: "Run command" }).count(), 0);
  assertQuiet(opened);
});

test("a shell in a Pod outlasts a crash, and closing its tab ends it", async () => {
  const { page } = await play("", { fresh: true });
  await type(page, "kubectl exec -it deployment/web -- sh");
  await advanceUntil(page, page.locator(".prompt .program"));
  await press(page, "Split terminal");
  await type(page, "orrery crash");
  await output(page, "This command ended when the run was reopened.").waitFor();

  await page.locator(".prompt .program").click();
  await press(page, "Close this terminal");
  await advance(page, 0);
  await storedRun(page, ({ detail }) => !detail.includes("exec"));
  await page.reload();
  await type(page, "echo at $HOSTNAME.");
  await output(page, "at terminal.").waitFor();
});
