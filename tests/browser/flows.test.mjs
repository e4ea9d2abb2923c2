// What one comes for, once by mouse and once by keyboard alone: apply, watch, trace, break, ask why, share.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advance, advanceUntil } from "./clock.mjs";
import { breakIt, clock, help, keys, present, select, setSpeed, settled, tabTo, toStage, transitionsEnded } from "./hands.mjs";
import { faults } from "./layout.mjs";
import { apply, assertQuiet, close, openTab, play, press, type, waitForOutline, web } from "./harness.mjs";
import { roomUrl } from "./room-url.mjs";

after(close);

const CONFIG = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: settings\n";
const told = (page) => page.locator("#told");

/** Goes from hop to hop with `next` until nothing is left, and returns the captions. */
async function hops(page, next) {
  const captions = [];
  await told(page).waitFor();
  for (let left = 30; left > 0 && (await told(page).count()) > 0; left--) {
    captions.push(await told(page).textContent());
    const before = captions.at(-1);
    await next();
    await page.waitForFunction((text) => document.querySelector("#told")?.textContent !== text, before);
  }
  return captions;
}

/** A slash leads from the diagram to the prompt. */
async function toCommand(page) {
  await toStage(page);
  await keys(page, "/");
  await page.waitForFunction(() => document.activeElement?.id === "command");
}

/** The captions hold these words in this order. */
function inOrder(captions, words) {
  let at = 0;
  for (const word of words) {
    const found = captions.findIndex((text, i) => i >= at && text.includes(word));
    assert.ok(found >= at, `no "${word}" from hop ${at} on in\n${captions.join("\n")}`);
    at = found;
  }
}

const REBORN = ["kubectl asks the API server to delete Pod web-…", "etcd stores it", "everything that watches Pods", "creates Pod web-…", "The scheduler", "is ready."];

const WAY = ["requests http://web/", "resolves web to ", "kube-proxy wrote iptables rules", "accepts the connection from", "200 OK"];

const off = (items) => items.includes("kube-scheduler, off");
const on = (items) => items.includes("kube-scheduler, running");

const MISSPELLED = `kubectl patch service web -p '{"spec":{"selector":{"app":"wbe"}}}'`;

test("watch a change hop by hop, by mouse", async () => {
  const opened = await play("", { reducedMotion: "no-preference" });
  const { page, items } = opened;
  await setSpeed(page, "4×");
  await help(page, "Take the tour");
  await page.locator(".tour .run").click();
  await page.locator(".hold .ticket", { hasText: "delete web-…" }).waitFor();
  await advance(page, 0);
  const followedAt = await clock(page);
  await advance(page, 2);
  assert.equal(await clock(page), followedAt, "the clock holds");
  inOrder(await hops(page, () => page.locator("#next-hop").click()), REBORN);
  // The clock goes on at the speed that it had, and nothing was lost.
  await page.getByRole("button", { name: "Pause", exact: true }).waitFor();
  assert.equal(await page.locator("#speed-menu > summary").innerText(), "4×");
  const after = await waitForOutline(page, "three pods of web", (all) => web(all).length === 3);
  const names = web(items).map(({ name }) => name);
  assert.equal(web(after).filter(({ name }) => names.includes(name)).length, 2);
  assertQuiet(opened);
});

test("watch a change hop by hop, by keyboard, heard and without motion", async () => {
  const { page } = await play("", { reducedMotion: "reduce" });
  await toCommand(page);
  await page.keyboard.type("kubectl delete $(kubectl get pods -l app=web -o name | head -1) --wait=false\n");
  await page.locator(".typed .follow").waitFor();
  await toStage(page);
  await keys(page, "n");
  const next = page.getByRole("button", { name: "Next", exact: true });
  await page.waitForFunction(() => document.activeElement?.id === "next-hop");
  assert.equal(await next.getAttribute("aria-describedby"), "told");
  assert.equal(await told(page).getAttribute("role"), "status");
  const first = await told(page).textContent();
  const place = () => page.locator(".hold .ticket").getAttribute("transform");
  const before = await place();
  await advance(page, 0.3);
  await settled(page);
  assert.equal(await place(), before, "the ticket stands");
  await keys(page, "PageDown");
  await told(page).getByText("from authentication to storage").waitFor();
  await page.locator(".stage .drawing text", { hasText: "Authorization" }).waitFor();
  await keys(page, "PageUp");
  await told(page).getByText(first).waitFor();
  inOrder(await hops(page, () => keys(page, "Enter")), REBORN);
  await page.waitForFunction(() => document.activeElement?.getAttribute("role") === "application");
  await keys(page, "n");
  await told(page).waitFor();
  await keys(page, "Escape");
  await told(page).waitFor({ state: "detached" });
});

test("present with a clicker: one sentence, its hops, a light, a code to scan", async () => {
  const { page } = await play("", { width: 1280, height: 720, url: await roomUrl() });
  await type(page, "kubectl scale deployment web --replicas=5");
  await page.locator(".typed .follow").waitFor();
  await present(page);
  await advanceUntil(page, told(page).getByText("The cluster matches the desired state."));
  assert.equal(await page.locator(".rail, #details, .dock, .header").filter({ visible: true }).count(), 0);
  await transitionsEnded(page);
  assert.deepEqual(await faults(page), []);
  await keys(page, "PageDown");
  await told(page).getByText("to scale Deployment web to 5 replicas").waitFor();
  await keys(page, "PageDown");
  await told(page).getByText("from authentication to storage").waitFor();
  await page.locator("#present-more > summary").click();
  await press(page, "Spotlight");
  await page.locator(".spot").waitFor();
  await press(page, "Open on your device");
  const { height } = await page.locator(".large-code svg").boundingBox();
  assert.ok(height > 500, `${height} px`);
  await keys(page, "Escape");
  await keys(page, "Escape");
  await advanceUntil(page, told(page).getByText("The cluster matches the desired state."));
  await keys(page, "Escape");
  await page.locator(".header").waitFor();
});

for (const [width, height] of [[1366, 768], [390, 844]]) {
  test(`nothing is covered while a change is followed at ${width} by ${height}`, async () => {
    const { page, items } = await play("", { width, height });
    await help(page, "Take the tour");
    await page.locator(".tour .run").click();
    for (let hop = 0; hop < 5; hop++) {
      await told(page).waitFor();
      await advance(page, 0);
      await transitionsEnded(page);
      assert.deepEqual(await faults(page), [], `hop ${hop}`);
      await page.locator("#next-hop").click();
    }
    await page.locator("#end-follow").click();
    await select(page, `pod/default/${web(items)[1].name}`);
    await page.locator("#details .lead").waitFor();
  });
}

test("everyday tasks, by mouse", async (t) => {
  const { page } = await play();

  await t.test("trace a request, by mouse", async () => {
    await openTab(page, "Browser");
    await press(page, "Open http://web");
    await page.locator(".traces").getByText(/200 OK from web-/).first().click();
    await page.locator(".request-path .follow").click();
    inOrder(await hops(page, () => page.locator("#next-hop").click()), WAY);
  });

  await t.test("break a part and put it right, by mouse", async () => {
    await breakIt(page, "Unplug the scheduler");
    await waitForOutline(page, "the scheduler is off", off);
    await page.getByRole("status").filter({ hasText: "New Pods stay Pending" }).getByRole("button", { name: "Undo" }).click();
    await waitForOutline(page, "the scheduler runs", on);
  });

  await t.test("ask why nobody answers, and mend it, by mouse", async () => {
    await type(page, MISSPELLED);
    await page.locator('.figure[data-key="service/default/web"]').click();
    await page.locator("#details .lead", { hasText: "no Pod matches the selector" }).waitFor();
    await page.locator("#details .repairs .primary").first().click();
    await advanceUntil(page, page.locator("#details .lead", { hasText: /The Service routes to all 3/ }));
  });

  await t.test("apply, by mouse", async () => {
    await apply(page, CONFIG);
    await page.getByText("configmap/settings created").waitFor();
    await page.locator(".editor .follow").click();
    await told(page).getByText("kubectl asks the API server to create ConfigMap settings.").waitFor();
  });
});

test("everyday tasks, by keyboard", async (t) => {
  const { page } = await play();

  await t.test("ask why nobody answers, and mend it, by keyboard", async () => {
    await toCommand(page);
    await page.keyboard.type(`${MISSPELLED}\n`);
    await page.getByText("service/web patched").waitFor();
    await toStage(page);
    // The Service is at the bottom of the diagram.
    for (const key of Array(10).fill("ArrowDown")) {
      await keys(page, key);
      await settled(page);
    }
    await page.getByRole("heading", { name: "web", exact: true }).waitFor();
    await keys(page, "Enter");
    await page.waitForFunction(() => document.activeElement?.id === "details-page");
    await page.locator("#details .repairs .primary").first().waitFor();
    await tabTo(page, await page.locator("#details .repairs .primary").innerText());
    await keys(page, "Enter");
    await advanceUntil(page, page.locator("#details .lead", { hasText: /The Service routes to all 3/ }));
  });

  await t.test("trace a request, by keyboard", async () => {
    // Give kube-proxy time to write the rules for the repaired Service.
    await advance(page, 2);
    await toStage(page);
    await keys(page, "t");
    await page.waitForFunction(() => document.activeElement?.matches(".browser-address input"));
    await keys(page, "ControlOrMeta+a");
    await page.keyboard.type("web\n");
    await page.locator(".browser-status .follow").waitFor();
    await tabTo(page, "Follow");
    await keys(page, "Enter");
    inOrder(await hops(page, () => keys(page, "PageDown")), WAY);
    await page.waitForFunction(() => document.activeElement?.getAttribute("role") === "application");
  });

  await t.test("share a link, by keyboard, and the focus comes back", async () => {
    await toStage(page);
    await tabTo(page, "Share", { back: true });
    await keys(page, "Enter");
    await page.getByLabel("Link", { exact: true }).waitFor();
    await tabTo(page, "Copy");
    await keys(page, "Escape");
    await page.waitForFunction(() => document.activeElement?.textContent === "Share");
  });

  await t.test("break a part and put it right, by keyboard", async () => {
    await toStage(page);
    await keys(page, "b");
    await page.waitForFunction(() => document.activeElement?.tagName === "SUMMARY");
    await keys(page, "Enter");
    await page.getByRole("button", { name: "Unplug the scheduler" }).first().waitFor();
    await tabTo(page, "Unplug the scheduler");
    await keys(page, "Enter");
    await waitForOutline(page, "the scheduler is off", off);
    await tabTo(page, "Undo");
    await keys(page, "Enter");
    await waitForOutline(page, "the scheduler runs", on);
  });

  await t.test("apply, by keyboard", async () => {
    await toCommand(page);
    await tabTo(page, "Files", { back: true });
    await keys(page, "Enter");
    await page.locator(".cm-content").waitFor();
    await tabTo(page, "YAML");
    await page.locator('.cm-content[aria-label="YAML"]:focus').waitFor();
    await keys(page, "ControlOrMeta+a");
    await page.keyboard.insertText(CONFIG);
    await keys(page, "ControlOrMeta+Enter");
    await page.getByText("configmap/settings created").waitFor();
  });
});
