// @ts-check
// The screenshots of docs/guide, which pictures.mjs takes. Each runs the code blocks of its guide, so it shows that guide's example.

import { readFileSync } from "node:fs";
import { advanceUntil } from "./clock.mjs";
import { diagram, drop, elapse, select } from "./hands.mjs";
import { openTab, press, type } from "./harness.mjs";

/** @typedef {import("playwright-core").Page} Page */

/** Narrower than a laptop's window, so that text stays readable when a picture is scaled to the width of a guide. */
const WIDTH = 1200;

/** @type {Record<string, { go: (page: Page) => Promise<void> }>} */
export const GUIDE_PICTURES = {
  browser: {
    async go(page) {
      await resize(page, 650);
      await run(page, example("browser", "sh"), "created");
      await run(page, "kubectl rollout status statefulset/cafe-db && kubectl rollout status deployment/cafe-api", "successfully rolled out");

      await visitCafe(page);
      await diagram(page, "Service");
    },
  },
  "building-images": {
    async go(page) {
      await resize(page, 650);
      await run(page, example("building-images", "sh"), "site created");
    },
  },
  components: {
    async go(page) {
      await resize(page, 650);
      await run(page, example("components", "sh"), "picky created");

      await select(page, "pod/default/picky");
      await press(page, "Show the scheduler's decision");
      await advanceUntil(page, page.locator(".stage .drawing .text-on-accent", { hasText: "Scheduler" }));
    },
  },
  downloads: {
    async go(page) {
      await resize(page, 650);
      await diagram(page, "Application");
      await run(page, example("downloads", "sh"), "nginx-deployment created");
      await elapse(page, 8);
    },
  },
  extending: {
    async go(page) {
      await resize(page, 650);
      await dropFile(page, "count.js", example("extending", "js"));
      await run(page, example("extending", "sh"), "deleted");
    },
  },
  files: {
    async go(page) {
      await resize(page, 650);
      await edit(page, "web.yaml", example("files", "yaml"));
      await page.keyboard.press("Control+Enter");
      await advanceUntil(page, page.getByText("Did you mean"));
    },
  },
  helm: {
    async go(page) {
      await resize(page, 768);
      await run(page, example("helm", "sh"), "Succeeded");
      await visitCafe(page);
    },
  },
  links: {
    async go(page) {
      await resize(page, 650);
      await run(page, "kubectl set selector service web app=wbe", "selector updated");
      await page.locator('.stage [data-key="service/default/web"]').first().click();

      await page.getByText("Share", { exact: true }).first().click();
      await page.getByLabel("Your question").fill("Why does this Service have no endpoints?");
      await page.locator("#share-link").waitFor();
    },
  },
  resilience: {
    async go(page) {
      await resize(page, 768);
      await diagram(page, "Resilience test");
      await page.getByLabel("Seeds (random timings)").fill("1");
      await press(page, "Test this cluster's workloads");
      await page.getByRole("heading", { name: /^Resilience test: \d+ finding/ }).waitFor();
    },
  },
  "running-code": {
    async go(page) {
      await resize(page, 650);
      await dropFile(page, "server.js", example("running-code", "js"));
      await run(page, example("running-code", "sh"), "visit 1");
    },
  },
  terminal: {
    async go(page) {
      await resize(page, 650);
      await run(page, example("terminal", "sh"), "node-3");
    },
  },
  tutorials: {
    async go(page) {
      await resize(page, 650);
      await drop(page, { "deploy.md": example("tutorials", "md") });
      await press(page, "Run");
      await printed(page, "web created");
      await elapse(page, 8);
    },
  },
};

/**
 * Returns the text of a guide's first code block in a language.
 * @param {string} guide
 * @param {string} language
 */
function example(guide, language) {
  const markdown = readFileSync(new URL(`../../docs/guide/${guide}.md`, import.meta.url), "utf8");
  const block = new RegExp(`^(\`{3,})${language}\\n([^]*?)\\n\\1$`, "m").exec(markdown);
  if (!block) throw new Error(`docs/guide/${guide}.md has no ${language} block, which its picture needs`);
  return block[2];
}

/**
 * @param {Page} page
 * @param {number} height
 */
const resize = (page, height) => page.setViewportSize({ width: WIDTH, height });

/**
 * Waits until the terminal shows a text.
 * @param {Page} page
 * @param {string} text
 */
const printed = (page, text) => advanceUntil(page, page.locator(".terminal").getByText(text));

/**
 * Runs commands in the terminal, and waits for the output that ends them.
 * @param {Page} page
 * @param {string} commands
 * @param {string} output
 */
async function run(page, commands, output) {
  if (!(await page.locator("#command").isVisible())) await openTab(page, "Terminal");
  await page.locator("#command").fill(commands);
  await page.keyboard.press("Enter");
  await printed(page, output);
}

/**
 * Writes a new file in the editor, which keeps the focus.
 * @param {Page} page
 * @param {string} name
 * @param {string} text
 */
async function edit(page, name, text) {
  await type(page, `nano ${name}`);
  await advanceUntil(page, page.getByRole("tab", { name }));
  await page.locator(".editor .cm-content").first().fill(text);
  // Long lines have scrolled the editor to the right.
  await page.keyboard.press("Control+Home");
}

/**
 * Opens a file above the terminal, whose place nano would take.
 * @param {Page} page
 * @param {string} name
 * @param {string} text
 */
async function dropFile(page, name, text) {
  await drop(page, { [name]: text });
  await advanceUntil(page, page.getByRole("tab", { name }));
}

/**
 * Opens Orbit Café in the Browser tab.
 * @param {Page} page
 */
async function visitCafe(page) {
  await openTab(page, "Browser");
  await page.getByLabel("Address", { exact: true }).fill("http://cafe");
  await page.keyboard.press("Enter");
  await advanceUntil(page, page.locator(".browser-status", { hasText: "200 OK" }));
}
