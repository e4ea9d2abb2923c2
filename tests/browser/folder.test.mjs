// A chart that is dropped on the page opens in the editor, renders while it is edited, and can be installed.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { door, drop, openFile, settled } from "./hands.mjs";
import { assertQuiet, close, openTab, play, press, type, violations } from "./harness.mjs";

after(close);

const CHART = {
  "Chart.yaml": "apiVersion: v2\nname: shop\nversion: 1.0.0\n",
  "values.yaml": "color: red",
};

test("a dropped chart renders as its values change, installs from the terminal, and survives a reload", async () => {
  const opened = await play();
  const { page } = opened;
  const template = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: paint}\ndata:\n  shade: {{ required \"set a color\" .Values.color | upper }}\n";
  await drop(page, { ...CHART, "templates/paint.yaml": template });
  const output = page.getByRole("textbox", { name: "Rendered manifests" });
  await output.getByText("RED").waitFor();

  const values = page.getByRole("textbox", { name: "values.yaml" });
  await values.fill("color:");
  await page.getByRole("button", { name: "templates/paint.yaml:5" }).waitFor();
  await values.fill("color: blue");
  await output.getByText("BLUE").waitFor();
  assert.deepEqual(await violations(page), []);

  await press(page, "Apply");
  await page.getByText("configmap/paint created").waitFor();
  await openTab(page, "Terminal");
  await type(page, "kubectl delete configmap paint && helm install app ./app && helm get manifest app");
  await page.locator(".terminal").getByText("shade: BLUE").waitFor();
  assertQuiet(opened);

  await page.reload();
  await openTab(page, "Files");
  await output.getByText("BLUE").waitFor();
});

test("a chart's archive that is chosen in New cluster opens in the editor", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "orrery-chart-"));
  t.after(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(CHART)) writeFileSync(join(folder, name), text);
  const buffer = execFileSync("tar", ["-cz", ...Object.keys(CHART)], { cwd: folder });

  const { page } = await play();
  await openFile(page, { name: "shop.tgz", mimeType: "application/gzip", buffer });
  await page.getByRole("textbox", { name: "values.yaml" }).waitFor();
});

test("Share lists the link's files and Secrets, without the files that the chart ignores", async () => {
  const opened = await play();
  const { page } = opened;
  const secret = "apiVersion: v1\nkind: Secret\nmetadata:\n  name: {{ .Release.Name }}-login\n";
  await drop(page, { ...CHART, ".helmignore": ".env", ".env": "DB_PASS=hunter2", "templates/login.yaml": secret });
  // The worker has the folder once it has rendered it.
  await page.getByRole("textbox", { name: "Rendered manifests" }).getByText("app-login").waitFor();

  await openTab(page, "Terminal");
  await type(page, "helm install app ./app");
  await page.locator(".terminal").getByText("STATUS: deployed").waitFor();

  await press(page, "Share");
  await press(page, "Contents");
  const contents = page.getByRole("region", { name: "The recipient can read" });
  await contents.getByText("app/values.yaml").waitFor();
  assert.deepEqual(await contents.locator("code").allTextContents(), [
    "app/.helmignore",
    "app/Chart.yaml",
    "app/templates/login.yaml",
    "app/values.yaml",
    "app-login",
  ]);
  assert.deepEqual(await violations(page), []);
  assertQuiet(opened);
});

test("a small course opens as a tutorial, and switches to its manifests and back", async () => {
  const opened = await play();
  const { page } = opened;
  const map = (name) => `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\n`;
  await drop(page, { "lab.txt": "# Paint\n\nMix two colors.\n", "red.yaml": map("red"), "more/blue.yaml": map("blue") });

  await press(page, "Open as manifests");
  await page.getByText("2 objects. In the terminal: kubectl apply -R -f ./app").waitFor();
  await press(page, "Read as a tutorial");
  await page.getByText("Mix two colors.").waitFor();
  assertQuiet(opened);
});

test("several dropped files all open", async () => {
  const opened = await play();
  const { page } = opened;
  await drop(page, { Dockerfile: "FROM node:20\n", "package.json": "{}", "server.js": "listen(8080);\n" });
  await page.getByText("listen(8080);").waitFor();

  await openTab(page, "Terminal");
  await type(page, "ls | xargs");
  await page.locator(".terminal").getByText("Dockerfile package.json server.js").waitFor();
  assertQuiet(opened);
});

test("the rendered manifests are below the file, unless the column is expanded", async () => {
  const { page } = await play("", { height: 650 });
  await drop(page, CHART);
  await page.getByRole("textbox", { name: "Rendered manifests" }).waitFor();
  const isBelow = async () => {
    await settled(page);
    const [file, output] = await Promise.all([".panes > .cm-editor", ".panes .output"].map((selector) => page.locator(selector).boundingBox()));
    return output.y >= file.y + file.height - 1;
  };
  assert.ok(await isBelow());

  await press(page, "Expand");
  assert.ok(!(await isBelow()));

  await page.setViewportSize({ width: 390, height: 664 });
  assert.ok(await isBelow());
});

test("Export and Assign list the files that a lesson's author used or chose", async () => {
  const opened = await play("", { height: 650 });
  const { page } = opened;
  await drop(page, { ...CHART, "keys/tls.key": "private", "notes.txt": "unread" });
  await page.getByRole("textbox", { name: "Rendered manifests" }).waitFor();
  await door(page, "Teach");
  await press(page, "New lesson");
  await page.getByText("Recording step 1").waitFor();
  await page.getByLabel("Step title").fill("Colors");
  await page.getByLabel("Step instructions").fill("Create the ConfigMap `colors` from `app/values.yaml`.");
  await type(page, "kubectl create configmap colors --from-file=app/values.yaml");
  await page.locator(".terminal").getByText("configmap/colors created").waitFor();

  await page.locator(".lesson").getByRole("button", { name: /^Files/ }).click();
  await page.getByRole("checkbox", { name: "Give students app/keys/tls.key" }).click();
  await page.getByRole("checkbox", { name: "Give students app/keys/tls.key", checked: true }).waitFor();

  const expected = ["app/keys/tls.key", "app/values.yaml"];
  const listed = (parent) => parent.getByRole("region", { name: "The recipient can read" }).locator("code").allTextContents();
  await page.getByLabel("Export", { exact: true }).click();
  await page.getByText("Likely credentials in 1 place").waitFor();
  assert.deepEqual(await listed(page), expected);
  assert.deepEqual(await violations(page), []);

  await page.getByText("Ready to assign").waitFor();
  await press(page, "Assign");
  await press(page, "Continue anyway");
  await page.locator("#class-link").waitFor();
  assert.deepEqual(await listed(page), expected);
  assertQuiet(opened);
});
