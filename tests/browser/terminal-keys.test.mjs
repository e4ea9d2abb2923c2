// @ts-check
// How keys reach the prompt. Native tests compare the line editor itself with bash.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { FIRST_COMMAND, STEPS, promptLine } from "../readline/presses.mjs";
import { advanceUntil } from "./clock.mjs";
import { assertQuiet, baseUrl, close, newProfile, play, press, violations } from "./harness.mjs";

after(close);

/** @typedef {import("playwright-core").Page} Page */

/**
 * @param {Page} page
 * @param {string} hasText
 */
const printed = (page, hasText) => advanceUntil(page, page.locator(".terminal pre", { hasText }).first());

/**
 * @param {Page} page
 * @param {string} text
 */
const promptHas = (page, text) => page.waitForFunction((text) => document.querySelector("#command")?.value === text, text);

test("with a keyboard", async (t) => {
  const opened = await play("", { init: () => localStorage.setItem("orrery.history", "export TOKEN=earlier") });
  const { page } = opened;
  const { keyboard } = page;

  await t.test("keys wait for a terminal that is slow to appear", async () => {
    await page.locator("#dock-terminal").evaluate((pane) => (pane.inert = true));
    await page.evaluate(() => (globalThis.orreryIsComplete = () => false));
    await press(page, "Terminal");
    await keyboard.type(`${FIRST_COMMAND}\nxl`);
    await page.evaluate(() => {
      const clipboardData = new DataTransfer();
      clipboardData.setData("text/plain", "s/");
      document.body.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true }));
    });
    for (const key of ["Home", "Delete", "End", "ArrowLeft", " ", "ArrowRight", "Tab"]) await keyboard.press(key);
    await page.locator("#dock-terminal").evaluate((pane) => {
      pane.inert = false;
      globalThis.orreryIsComplete = () => true;
      dispatchEvent(new Event("orrery-complete"));
    });
    await promptHas(page, "ls /");
    await printed(page, "one two-three");
    await keyboard.press("Control+c");
  });

  await t.test("editing keys work, and an input method keeps its Enter", async () => {
    for (const [keys, line] of STEPS) {
      for (const key of keys.split(" ")) await keyboard.press(key);
      assert.equal(await page.evaluate(promptLine), line, keys);
    }

    await keyboard.insertText("日本");
    await page.locator("#command").dispatchEvent("keydown", { key: "Enter", isComposing: true });
    assert.equal(await page.evaluate(promptLine), "日本‸");
    await keyboard.press("Control+c");
  });

  await t.test("keys after Tab wait for its completion, and don't follow a click elsewhere", async () => {
    // Types past a Tab that the worker doesn't receive until the returned function is called.
    const typeAhead = async () => {
      const resume = await page.evaluateHandle(() => {
        const { postMessage } = Worker.prototype;
        /** @type {[Worker, unknown][]} */
        const held = [];
        Worker.prototype.postMessage = function (command) { held.push([this, command]); };
        return () => {
          Worker.prototype.postMessage = postMessage;
          for (const [worker, command] of held) worker.postMessage(command);
        };
      });
      await keyboard.type("kubectl versi");
      await keyboard.press("Tab");
      await keyboard.type("-h");
      return () => resume.evaluate((resume) => resume());
    };

    await (await typeAhead())();
    await promptHas(page, "kubectl version -h");
    await keyboard.press("Control+c");

    const resume = await typeAhead();
    await page.locator(".view-tabs .open").first().click();
    await resume();
    await promptHas(page, "kubectl version ");
    await page.locator("#command").click();
    assert.equal(await page.locator("#command").inputValue(), "kubectl version ");
    await keyboard.press("Control+c");
  });

  await t.test("history expansion knows only this run, and leaves answers alone", async () => {
    await keyboard.type("echo got !$\n!1 four\n true\nhistory | tail -3\n");
    await printed(page, "2 echo got two-three 3 echo one two-three four");
    await keyboard.type("!export\n");
    await page.getByText("bash: !export: event not found").waitFor();

    await keyboard.type("read -p '> ' A; echo is $A\n");
    await page.locator(".prompt .program").waitFor();
    await keyboard.type("!!\n");
    await printed(page, "is !!");
  });

  await t.test("a shell in a Pod completes, expands, survives Ctrl-C and ends with Ctrl-D", async () => {
    await keyboard.type("kubectl exec -it deploy/web -- bash\n");
    await advanceUntil(page, page.locator(".prompt .program"));
    await keyboard.type("echo 'unfinished\n");
    await advanceUntil(page, page.locator(".prompt .program", { hasText: ">" }));
    await keyboard.press("Control+c");
    await advanceUntil(page, page.locator(".prompt .program", { hasText: "#" }));
    await keyboard.type("ls /etc/resol");
    await keyboard.press("Tab");
    await promptHas(page, "ls /etc/resolv.conf ");
    await keyboard.press("Enter");
    await printed(page, "resolv.conf /etc/resolv.conf");
    await keyboard.type("cat !$\n");
    await printed(page, "nameserver");
    await keyboard.press("Control+d");
    await advanceUntil(page, page.getByLabel("Command line"));
  });

  await t.test("after Stop has ended a session, the prompt takes commands again", async () => {
    await keyboard.type("kubectl exec -it deploy/web -- sh\n");
    await advanceUntil(page, page.locator(".prompt .program"));
    await press(page, "Stop");
    await advanceUntil(page, page.getByLabel("Command line"));
  });

  await t.test("typing after a click on the diagram goes to the prompt, which the keyboard can leave", async () => {
    await page.locator('.stage svg [data-key^="pod/default/web-"]').first().click();
    await keyboard.type("ping b");
    assert.equal(await page.evaluate(promptLine), "ping b‸");
    await keyboard.press("Escape");
    await keyboard.press("Tab");
    assert.equal(await page.locator("#command:focus").count(), 0);
  });

  await t.test("closing needs a confirmation only while Ctrl is held at the prompt", async () => {
    const objects = () => page.evaluate(() => !dispatchEvent(new Event("beforeunload", { cancelable: true })));
    await page.locator("#command").press("x");
    await page.waitForFunction(() => globalThis.orreryRuns.savingState().unsaved.length === 0);
    assert.equal(await objects(), false);
    await keyboard.down("Control");
    assert.equal(await objects(), process.platform !== "darwin");
    await keyboard.press("Shift");
    assert.equal(await objects(), false);
    await keyboard.up("Control");
  });
  assertQuiet(opened);
});

test("on a phone, the key row types without taking the focus", async () => {
  const profile = await newProfile({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });
  const page = await profile.newPage();
  await page.goto(await baseUrl());
  /** @param {string} name */
  const tap = (name) => page.getByRole("button", { name, exact: true }).first().tap();

  await tap("Terminal");
  await page.keyboard.type("kubectl vers");
  await tap("Tab");
  await promptHas(page, "kubectl version ");
  await page.keyboard.press("Enter");
  await tap("↑");
  await tap("|");
  await promptHas(page, "kubectl version|");
  await tap("Ctrl-C");
  assert.equal(await page.locator("#command:focus").inputValue(), "");
  assert.deepEqual(await violations(page), []);
});
