// @ts-check
// The terminal as the first thing that a visitor uses: its welcome, its prompt before the simulator has arrived, and its buttons.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advanceUntil } from "./clock.mjs";
import { autosaved, setting } from "./hands.mjs";
import { assertQuiet, baseUrl, close, newProfile, open, play, press, type, violations, waitForOutline, web } from "./harness.mjs";

after(close);

/** @typedef {import("playwright-core").Page} Page */

const DESKTOP = { viewport: { width: 1366, height: 650 } };
const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };

/** @type {(page: Page, hasText: string | RegExp) => Promise<unknown>} */
const printed = (page, hasText) => advanceUntil(page, page.locator(".terminal pre", { hasText }));
/** @type {(page: Page, selector: string) => Promise<{ x: number, y: number, width: number, height: number }>} */
const box = (page, selector) => page.locator(selector).first().evaluate((element) => element.getBoundingClientRect().toJSON());

/**
 * Opens the page without one of its files. `resume` delivers that, and waits for the live page.
 * @param {{ held?: RegExp, fragment?: string, device?: object }} options
 */
async function openLoading({ held = /web_bg/, fragment = "", device = DESKTOP } = {}) {
  const context = await newProfile({ reducedMotion: "reduce", ...device });
  const page = await context.newPage();
  let hold;
  const requested = new Promise((resolve) => (hold = resolve));
  await context.route(held, hold, { times: 1 });
  await page.goto((await baseUrl()) + fragment, { waitUntil: "commit" });
  const download = await requested;

  const resume = async () => {
    await download.continue();
    await page.locator("#still").waitFor({ state: "detached" });
  };
  return { page, resume };
}

test("every offered command works, and the welcome scrolls away with the output", async () => {
  const opened = await play();
  const { page } = opened;
  const offers = await page.locator(".terminal-welcome button").all();
  assert.equal(offers.length, 3);

  for (const offer of offers) {
    await offer.click();
    await advanceUntil(page, async () => (await page.getByRole("button", { name: "Stop", exact: true }).count()) === 0);
  }
  assert.deepEqual(await page.locator(".terminal pre.failed").allTextContents(), []);
  await printed(page, "node/node-1 drained");
  await waitForOutline(page, "five web Pods", (items) => web(items).filter(({ status }) => status === "Running").length === 5);

  await page.locator("#command:focus").press("ArrowUp");
  assert.equal(await page.locator("#command").inputValue(), await offers[2].textContent());
  assert.equal((await page.request.get(await page.getByRole("link", { name: "Start with the story" }).evaluate((link) => link.href))).status(), 200);

  await type(page, "seq 50");
  await printed(page, "50");
  assert.ok((await box(page, ".terminal-welcome")).y < 0);
  await page.locator("#command").press("Control+l");
  await page.locator(".terminal-welcome").waitFor({ state: "detached" });
  assertQuiet(opened);
});

test("the welcome follows the language, and only a new default cluster has it", async () => {
  const { page } = await play();
  await setting(page, "Deutsch");
  await page.getByRole("heading", { name: "Ein Kubernetes-Cluster, simuliert in diesem Tab" }).waitFor();

  await type(page, "kubectl delete deployment web");
  await autosaved(page, "kubectl delete deployment web");
  await page.reload();
  await printed(page, "deleted");
  assert.equal(await page.locator(".terminal-welcome:visible").count(), 0);

  await page.goto(`${await baseUrl()}?again#lesson/self-heal`);
  await page.locator(".lesson .prose").waitFor();
  await page.locator("#still").waitFor({ state: "detached" });
  assert.equal(await page.locator(".terminal-welcome, #command:focus").count(), 0);
});

test("what is typed and clicked early runs in order, and the unfinished line keeps its caret", async () => {
  const { page, resume } = await openLoading();
  await page.locator("#still textarea:focus").waitFor();
  await page.keyboard.type("echo discarded\n");
  await page.keyboard.press("Control+c");
  await page.keyboard.type("sleep 5; kubectl run late --image=nginx\n");
  await press(page, "kubectl get pods");
  await page.keyboard.type("cat <<EOF\nhere\nEOF\necho ac");
  await page.keyboard.press("ArrowLeft");

  assert.equal(await page.locator("#still kbd").nth(1).textContent(), "kubectl get pods");
  assert.match(await page.locator("#still .arrival").innerText(), /^Loading the simulator….*Your commands run/s);
  assert.deepEqual(await violations(page), []);

  await resume();
  await page.locator(".terminal .queued", { hasText: "kubectl get pods" }).waitFor();
  await page.keyboard.type("b");
  await printed(page, "here");
  await page.keyboard.press("Enter");
  await printed(page, "abc");

  const output = await page.locator(".terminal pre").allTextContents();
  assert.match(output.join("|"), /^pod\/late created\n\|NAME.*\nlate .*\|here\n\|abc\n$/s);
});

test("the prompt takes commands before any script has run", async () => {
  const { page, resume } = await openLoading({ held: /\/start-/ });
  await page.locator("#still textarea").click();
  await page.keyboard.type("echo one\necho tw");

  await resume();
  await page.keyboard.type("o\n");
  await printed(page, "two");
  assert.deepEqual(await page.locator(".terminal pre").allTextContents(), ["one\n", "two\n"]);
});

for (const [name, device, hasFocus] of /** @type {const} */ ([["desktop", DESKTOP, true], ["phone", PHONE, false]])) {
  test(`on a ${name}, the live terminal takes the placeholder's place`, async () => {
    const { page, resume } = await openLoading({ device });
    // The font arrives later, and has other widths.
    await page.context().route(/\.woff2$/, () => {});
    const boxes = (/** @type {string[]} */ ...selectors) => Promise.all(selectors.map((selector) => box(page, selector)));
    const welcome = [".terminal-welcome h2", ".terminal-welcome a", ".terminal-welcome li:last-child button"];
    await page.locator("#still textarea").waitFor();
    const before = await boxes(...welcome, ".still-terminal", "#still textarea");

    await resume();
    const live = await boxes(...welcome, "#dock-terminal", "#command");
    for (const [index, rect] of live.entries()) {
      const moved = /** @type {const} */ (["x", "y", "width", "height"]).filter((side) => Math.abs(rect[side] - before[index][side]) > 1);
      assert.deepEqual(moved, [], JSON.stringify([before[index], rect]));
    }
    assert.equal(await page.locator("#command:focus").count(), Number(hasFocus));
    assert.equal(await page.locator(".terminal-controls button").count(), 0);
  });
}

test("the placeholder of another run has no welcome, and that of another screen has no prompt", async () => {
  const link = await openLoading({ fragment: "#13.abc.x" });
  await link.page.locator("#still textarea:focus").waitFor();
  assert.equal(await link.page.locator("#still :is(.terminal-welcome, .first):visible").count(), 0);

  const lessons = await openLoading({ fragment: "#learn" });
  await lessons.page.locator("#still .arrival").waitFor();
  assert.equal(await lessons.page.locator("#still textarea").count(), 0);
});

test("the prompt names a context or a namespace only if it isn't the default", async () => {
  const { page } = await play();
  const place = page.locator(".prompt .place");
  await type(page, "kubens kube-system");
  await place.getByText("kube-system", { exact: true }).waitFor();

  await type(page, "kubens default; echo back");
  await printed(page, "back");
  await place.waitFor({ state: "detached" });

  await type(page, "kubectl config rename-context orrery dev");
  await place.getByText("dev:default", { exact: true }).waitFor();
});

test("one button splits the column, and completions fit at the top and at the bottom of a terminal", async () => {
  const { page } = await play();
  const { width } = await box(page, "#command");
  await type(page, "seq 50");
  await printed(page, "50");
  assert.equal((await box(page, "#command")).width, width);

  await press(page, "Split terminal");
  await page.locator(".shell + .shell #command:focus").waitFor();
  for (const shell of [".shell:last-child", ".shell:first-child"]) {
    await page.locator(`${shell} textarea`).fill("kubectl get ");
    await page.keyboard.press("Tab");
    await page.locator(`${shell} .choices`).waitFor();
    await page.keyboard.press("ArrowUp");

    const [outer, last] = [await box(page, shell), await box(page, `${shell} .choices > :last-child`)];
    assert.ok(last.y >= outer.y && last.y + last.height <= outer.y + outer.height, shell);
    await page.keyboard.press("Control+c");
  }

  await press(page, "Close this terminal");
  await page.locator(".shell:only-child #command:focus").waitFor();
  assert.equal(await page.locator(".terminal pre").count(), 0);
});

test("from the empty prompt, Ctrl-K opens Find, and a file that is dropped on it opens", async () => {
  const { page } = await open();
  await page.locator("#command:focus").press("Control+k");
  await page.locator("dialog[open] .find").waitFor();
  await page.keyboard.press("Escape");

  await page.locator("#command").evaluate((prompt) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File(["apiVersion: v1\nkind: ConfigMap\nmetadata: {name: dropped}\n"], "dropped.yaml"));
    prompt.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  });
  await page.getByRole("tab", { name: "dropped.yaml" }).waitFor();
});
