// The Application map: it opens after an apply, and works by mouse, by keyboard, as a table and as a file.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { advanceUntil } from "./clock.mjs";
import { chooseObject, keys } from "./hands.mjs";
import { apply, assertQuiet, close, play, press, type, violations } from "./harness.mjs";

after(close);

const example = readFileSync(new URL("../../content/examples/application.yaml", import.meta.url), "utf8");
const LIBRARY = example.split("manifests: |\n")[1].replace(/^ {2}/gm, "");

const card = (page, key) => page.locator(`.stage .figure[data-key="${key}"]`);
const diagram = (page, title) => page.getByRole("application", { name: new RegExp(`^${title} diagram`) });

test("the map opens after an apply, and shows a broken call in the diagram, the table and the export", async () => {
  const opened = await play();
  const { page } = opened;
  await apply(page, LIBRARY);
  await diagram(page, "Application").waitFor();
  await type(page, "kubectl set env deployment/loans CATALOG_ADDR=catalog:81");
  await advanceUntil(page, card(page, "deployment/default/loans").getByText("Calls a wrong port"));
  await advanceUntil(page, page.locator(".says").getByText("Deployment loans calls a port that the Service doesn't have."));
  assert.deepEqual(await violations(page), []);

  await page.locator("#options > summary").click();
  const [file] = await Promise.all([page.waitForEvent("download"), press(page, "Save as SVG")]);
  assert.match(readFileSync(await file.path(), "utf8"), /\.map-card.*Calls a wrong port/s);
  await press(page, "Show as table");
  await page.getByRole("cell", { name: "catalog:81 (from CATALOG_ADDR): Calls a wrong port" }).waitFor();
  assertQuiet(opened);
});

test("the map is filtered by namespace, and a card is selected by keyboard and opened by double click", async () => {
  const opened = await play();
  const { page } = opened;
  await type(page, "kubectl create namespace shop; for n in a b; do kubectl -n shop create deployment $n --image=nginx; done");
  await card(page, "deployment/shop/b").waitFor();
  await card(page, "deployment/default/web").waitFor();
  await chooseObject(page, "shop");
  await card(page, "deployment/default/web").waitFor({ state: "detached" });
  await card(page, "deployment/shop/a").waitFor();

  await diagram(page, "Application").focus();
  await keys(page, "ArrowDown");
  await page.locator("#details").getByRole("heading", { name: "a", exact: true }).waitFor();
  await card(page, "deployment/shop/b").getByText("b", { exact: true }).dblclick();
  await diagram(page, "Deployment").waitFor();
  assertQuiet(opened);
});

test("a button counts the problems that are out of view, and scrolls to them", async () => {
  const opened = await play();
  const { page } = opened;
  const pod = (n) => `apiVersion: v1\nkind: Pod\nmetadata: {name: app-${n}}\nspec: {containers: [{name: app, image: ngnix}]}\n`;
  await type(page, "for n in a b; do kubectl create deployment $n --image=nginx; done");
  await diagram(page, "Application").waitFor();
  await apply(page, Array.from({ length: 55 }, (_, n) => pod(n)).join("---\n"));
  const button = page.getByRole("button", { name: /^Show \d+ problems? out of view$/ });
  await advanceUntil(page, button);

  const scrollTop = () => diagram(page, "Application").evaluate((canvas) => canvas.scrollTop);
  const before = await scrollTop();
  await button.click();
  assert.notEqual(await scrollTop(), before);
  assertQuiet(opened);
});
