// node tests/browser/screens.mjs DIR [WIDTHxHEIGHT]
// Pictures to be laid beside the design: `DIR/diagrams/NAME.png` of each `NAME.svg` there, and every screen of the
// built page in three palettes and four sizes, all from one page that is only dressed and resized. What is wrong with a
// screen is printed below its name.

import { mkdirSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { diagram, help, more, present, select, settled } from "./hands.mjs";
import { close, launch, openTab, play, press, type, violations, web } from "./harness.mjs";
import { SIZES, faults } from "./layout.mjs";

const PALETTES = ["light", "dark", "projector"];

const [dir, size] = process.argv.slice(2);
const sizes = size ? [size.split("x").map(Number)] : SIZES;
if (!dir) {
  console.error("node tests/browser/screens.mjs DIR [WIDTHxHEIGHT]");
  process.exit(2);
}
const drawn = join(dir, "diagrams");
mkdirSync(drawn, { recursive: true });

/** Tells of a picture, and of what is wrong with it. */
const tell = (name, found = []) => console.log([name, ...found.map((fault) => `  ${fault}`)].join("\n"));

/** The drawings as pictures. They bring their own styles, and take the palette from the document around them. */
async function diagrams() {
  const page = await (await launch()).newPage({ viewport: { width: 900, height: 600 }, deviceScaleFactor: 2 });
  for (const file of readdirSync(drawn).filter((name) => name.endsWith(".svg"))) {
    const svg = readFileSync(join(drawn, file), "utf8");
    await page.setContent(`<html data-theme="light"><body style="margin: 0">${svg}</body></html>`);
    const name = file.replace(/svg$/, "png");
    await page.locator("svg").first().screenshot({ path: join(drawn, name) });
    tell(`diagrams/${name}`);
  }
  await page.close();
}

/** Every screen, and how to get there from the one before. */
const SCREENS = {
  play: () => {},
  selected: async (page, items) => {
    await select(page, `pod/default/${web(items)[0].name}`);
    await page.locator(".causes").waitFor();
  },
  deployment: (page) => diagram(page, "Deployment"),
  service: (page) => diagram(page, "Service"),
  editor: (page) => openTab(page, "Files"),
  browser: (page) => openTab(page, "Browser"),
  history: (page) => openTab(page, "History"),
  terminal: (page) => press(page, "Terminal"),
  keys: (page) => more(page, "Help"),
  find: async (page) => {
    await page.keyboard.press("Escape");
    await more(page, "Find");
    await page.getByRole("dialog").getByRole("combobox").fill("web");
    await page.getByRole("option", { name: /Service/ }).first().waitFor();
  },
  fidelity: async (page) => {
    await page.keyboard.press("Escape");
    await help(page, "What is simulated");
  },
  past: async (page) => {
    await page.keyboard.press("Escape");
    await diagram(page, "Cluster");
    await page.getByRole("slider", { name: "Time" }).press("PageDown");
    await page.getByRole("group", { name: "Viewing the past" }).waitFor();
  },
  compare: async (page) => {
    await type(page, "kubectl scale deployment web --replicas=5");
    await openTab(page, "History");
    await press(page, "Compare");
    await page.locator(".desk > .differs").waitFor();
  },
  present: async (page) => {
    await press(page, "Stop comparing");
    await present(page);
  },
  teach: async (page) => {
    await page.goBack();
    await press(page, "Teach");
  },
  learn: (page) => press(page, "Learn"),
  lesson: async (page) => {
    await page.getByRole("button", { name: /^Self-healing/ }).click();
    await page.locator(".lesson .prose").waitFor();
  },
};

async function screens() {
  const { page, items } = await play("", { reducedMotion: "reduce", fullLoad: false });
  for (const [screen, go] of Object.entries(SCREENS)) {
    const [[width, height]] = sizes;
    await page.setViewportSize({ width, height });
    await go(page, items);
    for (const palette of PALETTES) {
      await page.evaluate((name) => (document.documentElement.dataset.theme = name), palette);
      for (const [width, height] of sizes) {
        await page.setViewportSize({ width, height });
        await settled(page);
        const name = `${screen}-${palette}-${width}x${height}.png`;
        await page.screenshot({ path: join(dir, name) });
        // What axe looks at does not depend on the size, except for the column of a phone.
        const told = width === sizes[0][0] || width < 768 ? await violations(page) : [];
        tell(name, [...(await faults(page)), ...told]);
      }
    }
  }
}

await diagrams();
await screens();
await close();
