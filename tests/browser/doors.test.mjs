// The header and what it opens. The tests of page/navigation.rs check where each door leads.

import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { autosaved, door, find, keys, more, myCluster, openFile, setting } from "./hands.mjs";
import { assertQuiet, close, play, press, type, violations } from "./harness.mjs";

after(close);

const CONFIG_MAP = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: menu}\n";

/** Returns the header's controls, each with whether it lies in the window and right of the previous one. */
const headerControls = (page) =>
  page.locator(".header").evaluate((header) => {
    let edge = 0;
    return [...header.querySelectorAll("button, summary")].filter((control) => control.checkVisibility()).map((control) => {
      const { left, right } = control.getBoundingClientRect();
      const fits = left >= edge && right <= innerWidth;
      edge = right;
      return [control.ariaLabel ?? control.textContent, fits];
    });
  });

test("the header's six controls fit a laptop and a phone, also in German", async () => {
  const { page } = await play();
  const expected = ["Playground", "Learn", "Teach", "My cluster", "Share", "More"].map((name) => [name, true]);
  assert.deepEqual(await headerControls(page), expected);

  await page.setViewportSize({ width: 390, height: 664 });
  assert.deepEqual(await headerControls(page), expected);
  await setting(page, "Deutsch");
  await page.getByRole("button", { name: "Lehren" }).waitFor();
  assert.deepEqual((await headerControls(page)).filter(([, fits]) => !fits), []);
});

test("My cluster says whether the cluster is saved, downloads it and returns to it", async () => {
  const opened = await play("", { fresh: true });
  const { page } = opened;
  const menu = page.locator("#my-cluster");
  await menu.locator("summary").click();
  await menu.getByText("No changes to save yet").waitFor();

  await type(page, "kubectl create configmap first");
  await menu.getByText("Saved in this browser").waitFor({ state: "attached" });
  await autosaved(page, "configmap first");
  await menu.locator("summary").press("Escape");
  const [download] = await Promise.all([page.waitForEvent("download"), myCluster(page, "Save as file")]);
  assert.match(readFileSync(await download.path(), "utf8"), /create configmap first/);

  await myCluster(page, "New cluster");
  await press(page, "Start empty");
  await page.getByText("Your previous cluster was saved.").waitFor();
  await myCluster(page, "kubectl create configmap first");
  await page.locator(".terminal").getByText("configmap/first created").waitFor();
  assertQuiet(opened);
});

test("Open shows a file or a folder, even from a page that covers the cluster", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "orrery-open-"));
  t.after(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "menu.yaml"), CONFIG_MAP);
  const { page } = await play();

  await door(page, "Learn");
  await openFile(page, { name: "a.yaml", mimeType: "text/yaml", buffer: Buffer.from(CONFIG_MAP.replace("menu", "single")) });
  await page.locator("#dock-editor").getByText("single").first().waitFor();

  await door(page, "Teach");
  await press(page, "Open slides or a scene");
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), press(page, "Choose a folder")]);
  await chooser.setFiles(folder);
  await page.getByRole("textbox", { name: "menu.yaml" }).waitFor();
});

test("Find leads to tabs, pages, dialogs and settings, and the keyboard continues there", async () => {
  const opened = await play();
  const { page } = opened;
  const choose = async (text) => {
    await keys(page, "Control+k");
    await page.locator(".find input").fill(text);
    await keys(page, "Enter");
  };

  await page.locator("#more > summary").focus();
  await choose("teach");
  await page.locator(".lecture-card").first().waitFor();
  assert.deepEqual(await violations(page), []);

  await choose("history");
  await page.locator("#history :focus").waitFor();
  await choose("object tree");
  await page.locator("[role=treeitem]:focus").waitFor();
  await choose("shortcuts");
  await page.getByRole("dialog", { name: "Help" }).locator(":focus").waitFor();
  await keys(page, "Escape");

  await find(page, "Dark");
  await page.locator("html[data-theme=dark]").waitFor();
  await more(page, "Settings");
  await page.getByRole("button", { name: "Dark", pressed: true }).waitFor();
  assertQuiet(opened);
});

test("Edit a copy on the Teach page opens a lecture as notes", async () => {
  const { page } = await play();
  await door(page, "Teach");
  await page.locator(".lecture-card", { hasText: "Running an application" }).getByRole("button", { name: "Edit a copy" }).click();
  await page.locator(".breadcrumb").getByText("Running an application").waitFor();
});
