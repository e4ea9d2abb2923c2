// What every browser test needs: a Chromium, a page below a sub-path under the strict policy, the errors it
// prints, the hosts it asks, and the outline of the stage as assistive technology reads it.
//
// `cargo xtask test --only browser` serves dist/ and sets ORRERY_URL and CHROME. Without them, as in
// `node --test tests/browser/*.test.mjs`, the harness serves dist/ itself and looks for a browser on PATH.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { createInterface } from "node:readline";
import { replaceText } from "./editor-text.mjs";
import { ENGINE_FLAGS, PERMISSIONS, ROOM_FLAGS, ROOM_HOST, findChromium } from "./chromium.mjs";
import { WAIT_MS_MAX, advanceUntil, installClock } from "./clock.mjs";
import { SharedTab } from "./shared-tab.mjs";

// `import` would first scan Playwright's whole bundle for its exports, once for each test file.
const require = createRequire(import.meta.url);
/** @type {typeof import("playwright-core")} */
const { chromium } = require("playwright-core");

const FLAGS = [
  ...ENGINE_FLAGS,
  ...ROOM_FLAGS,
  "--headless",
  "--no-sandbox",
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
  // The headless shell defaults to full hinting, which gives text other widths than in the full browser.
  "--font-render-hinting=slight",
  // Chromium renders its address bar's pop-ups for every context, which takes a quarter of a short test's CPU time.
  // This option replaces Playwright's, so the list also has the features that Playwright turns off.
  `--disable-features=${[
    "WebUIOmniboxPopup,WebUIOmniboxAimPopup,SpareRendererForSitePerProcess",
    "AimEnabled,AvoidCorsURLLoaderRestartOnRedirect,AvoidUnnecessaryBeforeUnloadCheckSync,DestroyProfileOnBrowserClose",
    "HttpsFirstBalancedModeAutoEnable,HttpsUpgrades,LensOverlay,MediaRouter,NetworkTimeServiceQuerying",
    "OptimizationHints,PaintHolding,PreconnectToSearch,ThirdPartyStoragePartitioning",
  ]}`,
];

const owned = [];
let browser;
let address;

const sharedTab = new SharedTab();
/** Detaches the current test from the shared tab. */
let releaseSharedTab;

// A page that stays open slows every later test, so close what each test opened. A subtest leaves its parent's pages alone.
if (process.env.NODE_TEST_CONTEXT) {
  const { afterEach, beforeEach } = await import("node:test");
  const scopes = [];
  beforeEach(() => void scopes.push({ contexts: browser?.contexts() ?? [], hadSharedTab: sharedTab.isInUse }));
  afterEach(async () => {
    const { contexts, hadSharedTab } = scopes.pop();
    if (!hadSharedTab && sharedTab.isInUse) await releaseSharedTab?.();

    const keep = [...contexts, sharedTab.context];
    await Promise.all((browser?.contexts() ?? []).filter((context) => !keep.includes(context)).map((context) => context.close()));
  });
}

/** The browser, started once for each test file. */
export async function launch(executablePath = findChromium()) {
  browser ??= await chromium.launch({ executablePath, args: FLAGS });
  return browser;
}

/** Ends what the file started; call it in `after`. */
export async function close() {
  await browser?.close();
  browser = undefined;
  for (const child of owned.splice(0)) child.kill();
  address = undefined;
}

/** Where the page is, with a slash at the end. */
export async function baseUrl() {
  address ??= process.env.ORRERY_URL ?? (await serveDist());
  return address;
}

async function serveDist() {
  const args = ["xtask", "serve-dist", "dist", "--port", "0", "--prefix", "/sub/path", "--csp"];
  const child = spawn("cargo", args, { stdio: ["ignore", "pipe", "inherit"] });
  owned.push(child);
  for await (const line of createInterface({ input: child.stdout })) return line;
  throw new Error("cargo xtask serve-dist printed no address");
}

/**
 * Creates an empty browser profile on the test clock, unless `realTime` is set. Other options go to Playwright.
 *
 * Decompressing the modules and filling the service worker's cache take half of a visit's CPU time. Tests skip both,
 * unless they set `fullLoad`, which also implies `realTime`.
 */
export async function newProfile({ fullLoad = false, realTime = fullLoad, ...options } = {}) {
  const context = await (await launch()).newContext({ serviceWorkers: fullLoad ? "allow" : "block", permissions: PERMISSIONS, ...options });
  context.setDefaultTimeout(WAIT_MS_MAX);
  if (!fullLoad) await context.addCookies(["127.0.0.1", ROOM_HOST].map((domain) => ({ name: "decompressed", value: "1", domain, path: "/" })));
  if (!realTime) await installClock(context);
  return context;
}

/**
 * Opens the page with empty storage. `query` is what follows the address (`?embed=1`, `#lesson/…`).
 * Returns the Playwright page with `errors` (console errors, uncaught exceptions, failed loads) and `foreign`
 * (addresses asked for outside the page's own folder), both filled as the page runs.
 *
 * The page opens in the shared tab, unless that is in use or the options need a new profile. Set `fresh` to ask for one.
 * The end of the test frees the tab, and `release()` does so earlier.
 */
export async function open(query = "", options = {}) {
  const { width = 1366, height = 768, theme = "light", offline = false } = options;
  const { fullLoad = !process.env.NODE_TEST_CONTEXT, realTime = fullLoad } = options;
  // Animations follow the wall clock, and drawing them doubles the cost of a command.
  const { reducedMotion = realTime ? "no-preference" : "reduce" } = options;
  const base = options.url ? new URL(".", options.url).href : await baseUrl();
  const viewport = { width, height };
  const media = { colorScheme: theme === "projector" ? "light" : theme, reducedMotion };

  const isShared = !(options.fresh || options.url || fullLoad || realTime || offline || sharedTab.isInUse);
  const createProfile = () => newProfile({ fullLoad, realTime, offline, viewport, ...media });
  const page = isShared ? await sharedTab.acquire(base, createProfile) : await (await createProfile()).newPage();
  const context = page.context();
  if (isShared) await Promise.all([page.setViewportSize(viewport), page.emulateMedia(media)]);

  const scripts = [];
  // No browser asks for a projector: somebody has chosen it before.
  if (theme === "projector") scripts.push(await page.addInitScript(() => localStorage.setItem("theme", "projector")));
  if (options.init) scripts.push(await page.addInitScript(options.init));

  const { errors, foreign, stop } = monitor(page, base, options.listen);
  const release = async () => {
    stop();
    if (!isShared) return context.close();
    if (!page.isClosed()) await Promise.all(scripts.map((script) => script.dispose()));
    sharedTab.isInUse = false;
  };
  if (isShared) releaseSharedTab = release;

  await page.goto(options.url ?? base + query);
  // A scene's still or a lesson's text would take the test's keys and clicks.
  await page.waitForFunction(() => document.body.querySelector(":scope > :not(noscript, script, #still)") && !document.querySelector("#still.has-preview"));
  return { page, context, errors, foreign, release };
}

/** Collects a page's errors and its requests outside `base`, until `stop` is called. `listen` gets every console message. */
function monitor(page, base, listen) {
  const errors = [];
  const foreign = [];
  const onConsole = (message) => {
    const { url } = message.location();
    // Chromium looks for an icon for the file that the shared tab shows between tests.
    if (message.type() === "error" && !url.endsWith("/favicon.ico")) errors.push(`${message.text()} (${url})`);
    listen?.(message);
  };
  const onError = (error) => errors.push(`uncaught: ${error.message}`);
  const onFailure = (request) => {
    // A reload cancels the downloads that are in progress.
    if (request.failure()?.errorText !== "net::ERR_ABORTED") errors.push(`failed: ${request.url()}`);
  };
  const onRequest = (request) => {
    const url = request.url();
    if (!url.startsWith(base) && !/^(data|blob):/.test(url)) foreign.push(url);
  };

  page.on("console", onConsole).on("pageerror", onError).on("requestfailed", onFailure);
  page.context().on("request", onRequest);
  const stop = () => {
    page.off("console", onConsole).off("pageerror", onError).off("requestfailed", onFailure);
    page.context().off("request", onRequest);
  };
  return { errors, foreign, stop };
}

/** The page neither complained nor asked anybody but its own folder. */
export function assertQuiet({ errors, foreign }) {
  assert.deepEqual(errors, [], "console errors");
  assert.deepEqual(foreign, [], "requests outside the page's folder");
}

/**
 * The items of the stage's outline, in order, by the accessible name that Chromium computes: what a screen
 * reader says.
 */
export async function outline(page) {
  const session = await page.context().newCDPSession(page);
  const { nodes } = await session.send("Accessibility.getFullAXTree");
  await session.detach();
  return nodes.filter((node) => node.role?.value === "treeitem" && !node.ignored).map((node) => node.name?.value ?? "");
}

/**
 * Advances the clock until `accept` holds for the outline, and returns it. `options` are those of `advanceUntil`.
 * It reads the labels from the DOM, which is much cheaper than the accessibility tree.
 */
export function waitForOutline(page, what, accept, options = {}) {
  let items = [];
  const check = async () => {
    items = await page.evaluate(() => [...document.querySelectorAll("[role=treeitem]")].map((item) => item.ariaLabel));
    return accept(items) && items;
  };
  return advanceUntil(page, check, { ...options, describe: () => `${what}. The outline:\n${items.join("\n")}` });
}

/** The pods of the sample that the page opens on. */
export const web = (items) => podsOf(items, "default").filter(({ name }) => name.startsWith("web-"));

/** Three nodes are Ready and the sample's three pods Running. */
export const alive = (items) =>
  nodesOf(items).filter(({ status }) => status === "Ready").length === 3 &&
  web(items).filter(({ status }) => status === "Running").length === 3;

/** Opens the page and waits until its cluster is alive; `items` is the outline then. */
export async function play(query = "", options = {}) {
  const opened = await open(query, options);
  // Wait without advancing the clock, so that every test starts at the same virtual time.
  await opened.page.waitForFunction(() => document.querySelector('[role=treeitem][data-key^="pod/default/web-"]'));
  // The rest of the page and its font arrive later, and would change the layout during the test.
  await opened.page.waitForFunction(() => globalThis.orreryIsComplete() && document.fonts.size > 0 && !document.querySelector("#still"));
  const items = await waitForOutline(opened.page, "three nodes Ready and three pods of web Running", alive);
  return { ...opened, items };
}

/** Presses the first button of a name. */
export const press = (page, name) => page.getByRole("button", { name, exact: true }).first().click();

/** Brings a pane on screen, unless it's there already. */
export async function openTab(page, name) {
  const tab = name.toLowerCase();
  const pane = { terminal: "#dock-terminal", files: "#dock-editor", browser: "#dock-browser", diagram: ".stage", text: ".lesson .prose" }[tab] ?? `#${tab}`;
  await page.locator(".tab-bar").waitFor({ state: "attached" });
  if (await page.locator(pane).first().isVisible()) return;

  if (await page.locator(".expands-diagram").count()) await page.keyboard.press("Control+`");
  if (await page.locator(pane).first().isVisible()) return;
  if (await page.locator(`#more-tabs [data-tab=${tab}]`).count()) await page.locator("#more-tabs > summary").click();
  await page.locator(`.tab-bar [data-tab=${tab}]`).click();
}

/** Runs a line in the page's terminal. */
export async function type(page, line) {
  await openTab(page, "Terminal");
  await page.locator("#command").fill(line);
  await page.keyboard.press("Enter");
}

/** Returns the whole text of the editor's file. The DOM has only the visible lines. */
export async function editorText(page) {
  await page.getByLabel("YAML", { exact: true }).waitFor();
  return page.locator(".editor .rich").evaluate((host) => host.value);
}

/** Replaces the text of the editor and applies it. */
export async function apply(page, yaml) {
  await openTab(page, "Files");
  await replaceText(page.getByLabel("YAML", { exact: true }), yaml);
  await press(page, "Apply");
}

/** The violations that axe finds, with all its rules or only `rules`. Evaluated through the debugger, which no policy binds. */
export async function violations(page, rules) {
  if (!(await page.evaluate(() => "axe" in globalThis))) await page.evaluate(readFileSync(require.resolve("axe-core/axe.min.js"), "utf8"));

  // Describing and transferring the elements that pass would take longer than checking them.
  const options = { resultTypes: ["violations"], selectors: false, ...(rules && { runOnly: rules }) };
  const violations = await page.evaluate(async (options) => (await globalThis.axe.run(options)).violations, options);
  return violations.map(({ id, help, nodes }) => `${id}: ${help}\n  ${nodes.map((n) => n.html).join("\n  ")}`);
}

/** Which node each pod sits on, read from the order of the outline: `{ "node-1": ["default/web-…"], … }`. */
export function placesOf(items) {
  const places = {};
  let node;
  for (const item of items) {
    const [first] = nodesOf([item]);
    const [pod] = podsOf([item]);
    if (first) places[(node = first.name)] = [];
    else if (pod) places[node]?.push({ ...pod, name: `${pod.namespace}/${pod.name}` });
    else if (!/^(kubelet|kube-proxy) on |more Pods? on /.test(item)) node = undefined;
  }
  return places;
}

/** `node-1, Ready` → `{ name, status }`. */
export function nodesOf(items) {
  return items.map((item) => /^(node-[^,\s]+), (.+)$/.exec(item)).filter(Boolean).map(([, name, status]) => ({ name, status }));
}

/** `pod default/web-abc, Running` → `{ namespace, name, status }`. */
export function podsOf(items, namespace) {
  const pods = items
    .map((item) => /^pod ([^/\s]+)\/([^,\s]+), (.+)$/.exec(item))
    .filter(Boolean)
    .map(([, namespace, name, status]) => ({ namespace, name, status }));
  return namespace === undefined ? pods : pods.filter((pod) => pod.namespace === namespace);
}
