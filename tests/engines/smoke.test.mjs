// @ts-check
// The main uses of the page in Chromium, Firefox and WebKit. `cargo xtask test --only engines` sets ORRERY_URL.

import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import { test } from "node:test";
import { lessonFile } from "../browser/lesson-files.mjs";
import { FIRST_COMMAND, STEPS, promptLine } from "../readline/presses.mjs";
import { codeScenario, compareWithNative } from "./code.mjs";
import { ENGINES, which } from "./engines.mjs";
import { ENTER, Session, until } from "./webdriver.mjs";

const PAGE = process.env.ORRERY_URL ?? assert.fail("ORRERY_URL isn't set");
const PROMPT = "//*[@id='command']";
const LINK = "//*[@id='share-link']";

/** @param {string} name */
const button = (name) => `//button[not(@disabled)][normalize-space()="${name}" or @aria-label="${name}"]`;

/** @param {Session} browser */
async function live(browser) {
  await browser.find("/html[not(.//*[@id='still'])]//*[@role='treeitem']");
}

/**
 * Runs a command in the terminal, and waits for a text in the output.
 * @param {Session} browser
 * @param {string} line
 * @param {string} output
 */
async function run(browser, line, output) {
  await browser.click(`//*[@id='open-terminal'] | ${button("Terminal")}`);
  await browser.type(PROMPT, line + ENTER);
  await browser.find(`//pre[contains(., "${output}")]`);
}

/**
 * Starts the page, changes the cluster, and checks that the change survives a reload. Returns a link to the run.
 * @param {Session} browser
 * @returns {Promise<string>}
 */
async function work(browser) {
  await browser.open(PAGE);
  await live(browser);
  await run(browser, "kubectl create deploy own --image=nginx; kubectl rollout status deploy/own", "successfully rolled out");
  await browser.click(button("Share"));
  const link = await browser.property(LINK, "value");
  // The page promises to keep everything older than two seconds.
  await browser.evaluate(() => new Promise((resolve) => setTimeout(resolve, 2000)));
  await browser.reload();
  await live(browser);
  await run(browser, "kubectl get deploy own -o name", "deployment.apps/own");
  return link;
}

/** @param {Session} browser */
async function editLine(browser) {
  await run(browser, FIRST_COMMAND, "one two-three");
  for (const [keys, line] of STEPS) {
    for (const key of keys.split(" ")) await browser.press(key);
    assert.equal(await browser.evaluate(promptLine), line, keys);
  }
  await run(browser, "echo got !$", "got two-three");
}

/** @param {Session} browser */
async function playLessonStep(browser) {
  await browser.open(`${PAGE}#lesson/self-heal`);
  await browser.find("(//*[@role='treeitem'][contains(@aria-label, 'default/web-')][contains(@aria-label, 'Running')])[3]");
  await browser.click("//*[contains(@class, 'lesson')]//button[contains(@class, 'run')]");
  await browser.click(`//button[contains(., "${lessonFile("self-heal").steps[0].answer}")]`);
  await browser.find(button("Next step"));
}

/**
 * Opens an article on another origin, and passes `use` a function that calls the methods of its figure.
 * @param {Session} browser
 * @param {string} src
 * @param {(call: (method: string, ...args: unknown[]) => Promise<any>) => Promise<void>} use
 */
async function withFigure(browser, src, use) {
  const article = `<!doctype html><meta charset="utf-8"><title>Article</title>
    <script type="module" src="${PAGE}embed/orrery.js"></script>
    <orrery-cluster live src="${src}" style="display: block; height: 420px"></orrery-cluster>`;
  const server = createServer((_, response) => response.writeHead(200, { "Content-Type": "text/html" }).end(article));
  await once(server.listen(0, "127.0.0.1"), "listening");
  try {
    await browser.open(`http://127.0.0.1:${/** @type {import("node:net").AddressInfo} */ (server.address()).port}/`);
    await until("a live figure", () => browser.evaluate(() => document.querySelector("orrery-cluster").live));
    await use((...call) => browser.evaluate((method, ...args) => document.querySelector("orrery-cluster")[method](...args), ...call));
  } finally {
    server.close();
    server.closeAllConnections();
  }
}

/** @param {Session} browser */
function embedFigure(browser) {
  return withFigure(browser, "#lesson/self-heal", async (call) => {
    assert.match(JSON.stringify(await call("run", "kubectl get nodes -o name")), /node\/node-1/);
  });
}

/**
 * Opens a link. The page replays it, and compares its own trace hash with the one in the link.
 * @param {Session} browser
 * @param {string} link
 */
async function openLink(browser, link) {
  await browser.open(link);
  await browser.find(`//*[@role='status'][contains(., "The state matches the original.")]`);
  await run(browser, "kubectl get deploy own -o name", "deployment.apps/own");
}

/**
 * @param {Session} browser
 * @param {string} host
 */
async function usePlainHttp(browser, host) {
  await browser.open(PAGE.replace("127.0.0.1", host));
  assert.equal(await browser.evaluate(() => isSecureContext), false);
  await live(browser);
  await run(browser, "kubectl create configmap own", "configmap/own created");
  await browser.click(button("Share"));
  assert.match(await browser.property(LINK, "value"), /^http:\/\/.+#1/);
}

/** The link from the previous engine. */
let previous = /** @type {string | undefined} */ (undefined);
const installed = ENGINES.filter(({ driver }) => which(driver));

/**
 * @param {import("./webdriver.mjs").Engine} engine
 * @param {import("node:test").TestContext} t
 */
async function start(engine, t) {
  const browser = await Session.start(engine);
  t.after(() => browser.close());
  return browser;
}

for (const engine of ENGINES) {
  test(engine.name, { skip: !installed.includes(engine) && `${engine.driver} isn't installed` }, async (t) => {
    const [browser, other, { insecureHost }] = [await start(engine, t), previous, engine];
    await t.test("starts, runs a command and keeps it after a reload", async () => void (previous = await work(browser)));
    await t.test("edits a line with the keys of bash", () => editLine(browser));
    await t.test("plays a lesson step", () => playLessonStep(browser));
    await t.test("embeds a figure", () => embedFigure(browser));
    await t.test("runs code with the native trace hash, also after rewinding and forking", () => withFigure(browser, codeScenario(), compareWithNative));
    if (other) await t.test("opens the previous engine's link with the same trace hash", () => openLink(browser, other));
    if (insecureHost) await t.test("works over plain HTTP", () => usePlainHttp(browser, insecureHost));
  });
}

test("the first engine opens the last engine's link", { skip: installed.length < 2 && "needs two engines" }, async (t) => {
  await openLink(await start(installed[0], t), previous ?? assert.fail("no engine made a link"));
});
