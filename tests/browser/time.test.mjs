// Walking through time, once by mouse and once by keyboard alone: look back, act there, compare, go on, take back.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advance } from "./clock.mjs";
import { autosaved, clock, find, inDetails, keys, place, select, setSpeed, setting, tabTo, transitionsEnded } from "./hands.mjs";
import { faults } from "./layout.mjs";
import { assertQuiet, close, openTab, play, press, type, violations, waitForOutline, web } from "./harness.mjs";

after(close);

const slider = (page) => page.getByRole("slider", { name: "Time" });
const bygone = (page) => page.getByRole("group", { name: "Viewing the past" });
/** The clock stands before this second. */
const earlier = (page, second) =>
  page.waitForFunction((second) => {
    const [minutes, seconds] = document.querySelector("output.time").textContent.split(":").map(Number);
    // While it seeks, the clock shows times that it only passes.
    return minutes * 60 + seconds < second && !document.querySelector(".bygone progress");
  }, second);
/** So many pods of web are there. */
const pods = (page, count) => waitForOutline(page, `${count} pods of web`, (items) => web(items).length === count);

/** A cluster that was given more pods a moment ago; returns when that was. */
async function scaled(options, settleSeconds = 0) {
  const opened = await play("", options);
  if (settleSeconds) await advance(opened.page, settleSeconds);
  const at = await clock(opened.page);
  await type(opened.page, "kubectl scale deployment web --replicas=5");
  await pods(opened.page, 5);
  await advance(opened.page, 1.5);
  return { ...opened, at };
}

test("look back, ask there, act there and go on with the old branch, by mouse", async () => {
  const opened = await scaled({}, 5);
  const { page, at } = opened;
  const boxes = () => Promise.all([page.locator(".stage .canvas").boundingBox(), slider(page).boundingBox()]);
  const before = await boxes();
  const then = await place(page, at - 3);
  await page.mouse.move(then.x + 60, then.y);
  await page.locator(".hint").waitFor();
  await page.mouse.down();
  await page.mouse.move(then.x, then.y, { steps: 5 });
  await page.mouse.up();
  await bygone(page).getByText(/ ago\.$/).waitFor();
  // The clock passes the places on the way of the mouse.
  await earlier(page, at - 2.5);
  await pods(page, 3);
  const stands = await clock(page);
  await type(page, "kubectl get deployment web");
  await page.locator(".terminal pre", { hasText: "3/3" }).waitFor();
  await advance(page, 1);
  assert.equal(await clock(page), stands, "time stands");
  await page.locator(".terminal .elsewhere", { hasText: "--replicas=5" }).getByText("later", { exact: true }).waitFor();
  await transitionsEnded(page);
  assert.deepEqual(await faults(page), []);
  assert.deepEqual(await boxes(), before, "the past moves neither the diagram nor the slider");

  await type(page, "kubectl scale deployment web --replicas=1");
  await pods(page, 1);
  await bygone(page).waitFor({ state: "detached" });
  await page.locator(".terminal .elsewhere", { hasText: "--replicas=5" }).getByText("on another branch").waitFor();
  await openTab(page, "History");
  await page.getByLabel("Name of branch 2").fill("one is enough");
  await page.keyboard.press("Tab");
  await page.locator("span.fork", { hasText: "Original run" }).waitFor();
  await page.locator(".branch-list").getByRole("button", { name: "Switch", exact: true }).click();
  await pods(page, 5);
  await page.locator("span.fork", { hasText: "one is enough" }).waitFor();
  assert.deepEqual(await boxes(), before, "nor does a second branch");
  await page.locator(".terminal .elsewhere", { hasText: "--replicas=1" }).getByText("on another branch").waitFor();
  assertQuiet(opened);
});

test("walk, take back and do again, by keyboard", async () => {
  const { page, at } = await scaled();
  await page.locator("body").press("Escape");
  await tabTo(page, "Time");
  const now = await clock(page);
  // As quickly as one can, a second at a time, to before the change.
  await keys(page, ...Array(Math.ceil(now - at) + 2).fill("ArrowLeft"));
  await bygone(page).getByText(/ ago\.$/).waitFor();
  await earlier(page, at);
  await pods(page, 3);
  await advance(page, 5);
  assert.ok((await clock(page)) < at, "it stays there");
  const said = await slider(page).getAttribute("aria-valuetext");
  assert.match(said, /^\d+:\d\d/);
  await keys(page, ".");
  await keys(page, ",");
  await earlier(page, now);
  await keys(page, "PageUp", "PageDown", "End");
  await bygone(page).waitFor({ state: "detached" });
  await pods(page, 5);
  await page.getByRole("button", { name: "Undo scale deployment web" }).waitFor();
  await keys(page, "ControlOrMeta+z");
  await pods(page, 3);
  await page.getByRole("button", { name: "Redo scale deployment web" }).click();
  await pods(page, 5);
});

test("the speed menu and its keys change the speed, and a step back or a bookmark leads to the past", async () => {
  const { page } = await scaled();
  const menu = page.locator("#speed-menu");
  await setSpeed(page, "16×");
  await menu.getByLabel("Speed 16×").waitFor();
  await keys(page, "[");
  await menu.getByLabel("Speed 4×").waitFor();

  await openTab(page, "History");
  await press(page, "Add bookmark");
  await find(page, "Previous event");
  await bygone(page).waitFor();
  assert.deepEqual(await violations(page), []);
  await press(page, "Back to now");
  await bygone(page).waitFor({ state: "detached" });

  await advance(page, 2);
  await page.locator(".bookmark-list").getByRole("button", { name: "Show" }).click();
  await bygone(page).getByText(/ ago\.$/).waitFor();
});

test("the events follow the slider, a filter acts on both, and those of one object are found", async () => {
  const { page, items, at } = await scaled({}, 3);
  const [{ name }] = web(items);
  await inDetails(page, "Events");
  const rows = page.locator(".events li");
  await rows.filter({ hasText: "was created" }).first().waitFor();
  const then = await place(page, at - 2);
  await page.mouse.click(then.x, then.y);
  await page.locator(".events li.later", { hasText: "was created" }).first().waitFor();
  await select(page, `pod/default/${name}`);
  await page.getByLabel("Only these on the timeline").check();
  await page.waitForFunction((name) => [...document.querySelectorAll(".events li")].every((row) => row.querySelector("small") || row.textContent.includes(name)), name);
  // Right after a click, a letter would go to the terminal.
  await keys(page, "Tab");
  await slider(page).focus();
  await advance(page, 0);
  const before = await clock(page);
  await keys(page, "Shift+O");
  await page.waitForFunction((before) => {
    const [minutes, seconds] = document.querySelector(".time").textContent.split(":").map(Number);
    return minutes * 60 + seconds < before;
  }, before);
});

for (const [width, height] of [[1366, 768], [390, 844]]) {
  test(`two branches are compared at ${width} by ${height}, and left again`, async () => {
    const opened = await scaled({ width, height });
    const { page, at } = opened;
    const then = await place(page, at - 3);
    await page.mouse.click(then.x, then.y);
    await bygone(page).waitFor();
    await type(page, "kubectl scale deployment web --replicas=1");
    await pods(page, 1);
    await openTab(page, "History");
    await page.locator(".branch-list").getByRole("button", { name: "Compare", exact: true }).click();
    // The other one has three pods still, or five already.
    const rows = page.locator(".differs tr");
    await rows.filter({ hasText: "Deployment web spec.replicas" }).filter({ hasText: /1\s*[35]$/ }).waitFor();
    if (width >= 768) await page.locator(".twin .diff-ring.diff-added").first().waitFor();
    if (width >= 768) {
      const [list, row] = [await page.locator(".differs").boundingBox(), await rows.first().boundingBox()];
      assert.ok(list.height >= 8 * row.height, `${list.height} px for rows of ${row.height} px`);
    }
    // On a telephone there is room for one stage.
    const names = ["scale deployment web", "Original run"].slice(0, width < 768 ? 1 : 2);
    assert.deepEqual(await page.locator(".future > header > h2").filter({ visible: true }).allTextContents(), names);
    await transitionsEnded(page);
    assert.deepEqual([await faults(page), await violations(page)], [[], []]);
    await page.getByRole("button", { name: "Stop comparing" }).click();
    await page.locator(".twin").waitFor({ state: "detached" });
    assertQuiet(opened);
  });
}

test("a reload finds the branch that runs", async () => {
  const { page, at } = await scaled();
  const then = await place(page, at - 3);
  await page.mouse.click(then.x, then.y);
  await bygone(page).waitFor();
  await type(page, "kubectl scale deployment web --replicas=2");
  await autosaved(page, "--replicas=2");
  await pods(page, 2);
  await page.reload();
  await page.getByText("Your cluster is as it was last saved.").waitFor();
  await pods(page, 2);
});

test("the past has no layout or axe errors in any theme", async () => {
  const { page } = await scaled();
  await slider(page).focus();
  await keys(page, "PageDown");
  await bygone(page).getByText(/ ago\.$/).waitFor();
  await advance(page, 0);

  for (const [theme, width, height] of [["Light", 1366, 768], ["Dark", 1280, 720], ["Projector", 1920, 1080], ["Light", 390, 844]]) {
    await setting(page, theme);
    await page.setViewportSize({ width, height });
    await transitionsEnded(page);
    assert.deepEqual([await faults(page), await violations(page)], [[], []], `${theme} at ${width} by ${height}`);
  }
});

test("a recent change is explained", async (t) => {
  const { page, at } = await scaled();

  await t.test("a value in the terminal tells who wrote it", async () => {
    await type(page, "kubectl get deployment web");
    await page.locator(".terminal .value", { hasText: /^5$/ }).first().click();
    await page.getByRole("list", { name: "Who set this value, and why" }).getByText("--replicas=5").waitFor();
  });

  await t.test("a drag along the times chooses a stretch, which opens as lanes", async () => {
    const [from, to] = [await place(page, at - 2), await place(page, await clock(page))];
    await page.mouse.move(from.x, from.y + 18);
    await page.mouse.down();
    await page.mouse.move(to.x, to.y + 18, { steps: 4 });
    await page.mouse.up();
    await press(page, "Show Pod timeline");
    await page.getByRole("application", { name: /^Pod timeline diagram/ }).waitFor();
  });
});
