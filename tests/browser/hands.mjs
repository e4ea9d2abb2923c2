// What people do with the page's own panels.

import { WAIT_MS_MAX, advance, hasTestClock } from "./clock.mjs";

export { inDetails } from "./details.mjs";
export { door, find, help, more, myCluster, openFile, present, presentLecture, setting } from "./doors.mjs";

/** Selects an object by its key. The outline is in the document also while it is not seen. */
export const select = (page, key) => page.locator(`[role=treeitem][data-key="${key}"]`).dispatchEvent("click");

/** Opens "Break something" and does what begins with these words. */
export async function breakIt(page, words) {
  await showDiagram(page);
  const menu = page.locator(".diagram-bar #faults");
  await menu.locator("> summary").click();
  await menu.getByRole("button", { name: words }).first().click();
}

/** Opens the Diagram tab, where the diagram's bar is hidden without it. */
async function showDiagram(page) {
  await page.locator("#diagrams").waitFor({ state: "attached" });
  if (await page.locator("#diagrams").isHidden()) await page.locator('.tab-bar [data-tab="diagram"]').click();
}

/** Opens a view by its title in the picker. */
export async function diagram(page, title) {
  await showDiagram(page);
  await page.locator("#diagrams > summary").click();
  await page.locator("#diagrams").getByRole("button", { name: title, exact: true }).click();
}

/** Chooses the diagram's object in the picker, by a label such as `default/web`. */
export async function chooseObject(page, label) {
  await page.locator("#diagrams > summary").click();
  await page.locator("#diagrams select").selectOption({ label });
  await page.locator("#diagrams > summary").click();
}

/** Opens the diagram's options, and presses the button with these words. */
export async function diagramOption(page, words) {
  if (!(await page.locator("#options[open]").count())) await page.locator("#options > summary").click();
  await page.locator("#options").getByRole("button", { name: words }).click();
}

/** Presses keys one after the other, wherever the focus is. */
export async function keys(page, ...names) {
  for (const name of names) {
    await page.keyboard.press(name);
    // The page moves the focus in a timer, which the next key could overtake.
    await page.evaluate(() => new Promise((resolve) => setTimeout(resolve)));
  }
}

/** Goes with Tab, or back, to what has this name; fails if the keyboard does not get there. */
export async function tabTo(page, name, { back = false } = {}) {
  const seen = [];
  for (let left = 120; left > 0; left--) {
    await page.keyboard.press(back ? "Shift+Tab" : "Tab");
    const label = await page.evaluate(() => {
      const element = document.activeElement.shadowRoot?.activeElement ?? document.activeElement;
      return (element.getAttribute("aria-label") ?? element.innerText ?? "").trim();
    });
    if (name instanceof RegExp ? name.test(label) : label.startsWith(name)) return;
    seen.push(label.slice(0, 30));
  }
  throw new Error(`Tab does not lead to ${name}, but to ${[...new Set(seen)].join(" | ")}`);
}

/** Brings the focus to the stage as the keyboard does. */
export async function toStage(page) {
  const there = () => page.evaluate(() => document.activeElement?.getAttribute("role") === "application");
  for (let left = 120; left > 0 && !(await there()); left--) await page.keyboard.press("Tab");
}

/** Waits until the page has measured itself anew and drawn what follows from it. */
export const settled = (page) =>
  page.evaluate(async () => {
    const frame = () => new Promise((done) => requestAnimationFrame(done));
    for (let left = 6; left > 0; left--) await frame();
  });

/**
 * Chooses a speed in the timeline's menu.
 * @param {import("playwright-core").Page} page
 * @param {string} name
 */
export async function setSpeed(page, name) {
  await page.locator("#speed-menu > summary").click();
  await page.locator("#speed-menu").getByRole("button", { name, exact: true }).click();
}

/** The second that the cluster's clock shows. */
export async function clock(page) {
  const text = await page.getByLabel("Cluster time").textContent();
  return text.split(":").reduce((sum, part) => sum * 60 + Number(part), 0);
}

/** Where a second of the run stands on the timeline, in pixels of the window. At first the line shows 140 seconds. */
export async function place(page, second) {
  const box = await page.getByRole("slider", { name: "Time" }).boundingBox();
  return { x: box.x + (box.width * second) / 140, y: box.y + 23 };
}

/**
 * Lets `seconds` of virtual time pass, on the test clock or in real time.
 * @param {import("playwright-core").Page} page
 * @param {number} seconds
 */
export async function elapse(page, seconds) {
  if (hasTestClock(page)) return advance(page, seconds);

  const reached = (due) =>
    document.querySelector("output.time").textContent.split(":").reduce((sum, part) => sum * 60 + Number(part), 0) >= due;
  await page.waitForFunction(reached, (await clock(page)) + seconds);
}

/**
 * Waits until the CSS transitions that are running have ended.
 * @param {import("playwright-core").Page} page
 */
export async function transitionsEnded(page) {
  await settled(page);
  await page.evaluate(async () => {
    const transitions = document.getAnimations().filter((animation) => animation instanceof CSSTransition);
    await Promise.allSettled(transitions.map(({ finished }) => finished));
  });
}

/**
 * Returns the runs that IndexedDB has committed.
 * @param {import("playwright-core").Page} page
 * @returns {Promise<{ key: string, text: string, name: string, detail: string, unsavedUntil: number, editor?: { drafts: { text: string }[] } }[]>}
 */
export const storedRuns = (page) =>
  page.evaluate(async () => {
    const result = (request) => new Promise((resolve) => (request.onsuccess = () => resolve(request.result)));
    const database = await result(indexedDB.open(`orrery:${new URL(".", location.href).pathname}`));
    return result(database.transaction("runs").objectStore("runs").getAll()).finally(() => database.close());
  });

/**
 * Waits until IndexedDB has a run that `accept` is true for, and returns it.
 * @param {import("playwright-core").Page} page
 * @param {(run: Awaited<ReturnType<typeof storedRuns>>[number]) => unknown} accept
 */
export async function storedRun(page, accept = () => true) {
  for (const deadline = Date.now() + WAIT_MS_MAX; ; await page.waitForTimeout(50)) {
    const runs = await storedRuns(page);
    const found = runs.find(accept);
    if (found) return found;
    if (Date.now() > deadline) throw new Error(`no stored run matches ${accept}: ${runs.map(({ key, detail }) => `${key} ${detail}`).join("; ")}`);
  }
}

/**
 * Waits until the page has saved a run whose last command contains `command`.
 * @param {import("playwright-core").Page} page
 * @param {string} command
 */
export const autosaved = (page, command) => storedRun(page, ({ detail }) => detail.includes(command));

/** Drops files on the page. A script can't drop a directory, so a template's path is its file name. */
export const drop = (page, files) =>
  page.evaluate((files) => {
    const dataTransfer = new DataTransfer();
    for (const [name, text] of Object.entries(files)) dataTransfer.items.add(new File([text], name));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  }, files);
