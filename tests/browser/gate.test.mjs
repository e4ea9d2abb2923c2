// @ts-check
// Exports wait for the user's consent. What counts as a credential is tested in the `session` crate.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { drop, keys, myCluster, present } from "./hands.mjs";
import { close, openTab, play, press, type, violations } from "./harness.mjs";
import { roomUrl } from "./room-url.mjs";

after(close);

test("a link, a file, a QR code and a crash report name a credential and ask first", async () => {
  const { page } = await play("", { height: 650, url: await roomUrl() });
  await drop(page, { "app/k8s/app.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: shop}\n", "app/.env": "DB_PASS=hunter2\n" });
  await page.getByRole("tab", { name: "app.yaml" }).waitFor();
  await openTab(page, "Terminal");
  await type(page, "kubectl create secret generic db --from-env-file=app/.env");
  await page.locator(".terminal").getByText("secret/db created").waitFor();

  /**
   * Checks that `parent` names the file, and that the export isn't on the page yet.
   * @param {string} parent
   * @param {string} exported
   */
  async function asks(parent, exported) {
    await page.locator(parent).getByRole("list", { name: "Likely credentials" }).getByText("app/.env", { exact: true }).waitFor();
    assert.equal(await page.locator(exported).count(), 0);
  }

  await press(page, "Share");
  await asks("dialog", "#share-link");
  await page.getByRole("list", { name: "1 file is left out" }).getByText("app/k8s/app.yaml").waitFor();
  assert.deepEqual(await violations(page), []);
  await page.getByText("Choose the files to share").click();
  await page.getByRole("checkbox", { name: "app/.env" }).click();
  await page.locator("#share-link").waitFor();

  await press(page, "File");
  const [shared] = await Promise.all([page.waitForEvent("download"), press(page, "Save as file")]);
  assert.match(readFileSync(await shared.path(), "utf8"), /app\/\.env.*The sender left this file's contents out/);
  await keys(page, "Escape");

  await myCluster(page, "All clusters");
  await press(page, "Download");
  await asks("#consent", "#share-link");
  await page.locator("#consent").getByText("You took app/.env out of your links, but the contents are included here.").waitFor();
  await Promise.all([page.waitForEvent("download"), press(page, "Continue anyway")]);
  await keys(page, "Escape");

  // The choice outlasts the dialog.
  await press(page, "Share");
  await page.locator("#share-link").waitFor();
  await press(page, "Contents");
  await page.getByText("Choose the files to share").click();
  await page.getByRole("checkbox", { name: "app/.env", checked: false }).click();
  await asks("dialog", "#share-link");
  await keys(page, "Escape");

  await present(page);
  await press(page, "Open on your device");
  await asks(".before-code", ".large-code");
  await press(page, "Continue anyway");
  await page.locator(".large-code svg").waitFor();
  await keys(page, "Escape", "Escape");

  await type(page, "orrery crash");
  await press(page, "Show report");
  await asks("dialog", ".crashlog");
  await press(page, "Continue anyway");
  await page.locator(".crashlog").waitFor();
});

test("a link whose output has a credential is copied only after consent", async () => {
  const { page } = await play();
  await type(page, "kubectl create token default");
  await page.locator(".terminal pre", { hasText: "eyJ" }).waitFor();

  await press(page, "Share");
  await page.getByRole("list", { name: "Likely credentials" }).getByText(/output/i).waitFor();
  await page.getByRole("dialog").getByRole("button", { name: "Copy", exact: true }).click();
  await page.getByText("Not copied yet.").waitFor();
  assert.equal(await page.getByLabel("Link", { exact: true }).inputValue(), "");

  await press(page, "Continue anyway");
  await page.getByText("Copied", { exact: true }).waitFor();
});

test("a presentation link has what was typed in Present, asks first, and opens with its bookmark", async () => {
  const { page } = await play();
  await present(page);
  await page.locator(".stage [role=application]:focus").waitFor();
  await page.locator("#present-command").fill("kubectl create secret generic late --from-literal=pw=hunter2");
  await page.keyboard.press("Enter");
  await page.locator(".present-last", { hasText: "secret/late created" }).waitFor();

  await page.locator("#moments > summary").click();
  await press(page, "Add bookmark");
  await press(page, "Copy presentation link");
  await page.locator("#consent").getByText("Secret late", { exact: true }).waitFor();
  await press(page, "Continue anyway");
  await page.getByText("The presentation link was copied.").waitFor();

  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.evaluate(async () => (location.href = await navigator.clipboard.readText()));
  await present(page);
  await page.locator(".present-steps button").waitFor();
});

test("Share doesn't rule out that a file is in the link if it was rewritten after Apply", async () => {
  const { page } = await play();
  await drop(page, { "map.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: shop}\n" });
  await page.getByRole("tab", { name: "map.yaml" }).waitFor();
  await press(page, "Apply");
  await page.getByText("configmap/shop created").waitFor();
  await page.locator("#dock-editor .cm-content").first().fill("# Nothing");

  await press(page, "Share");
  await press(page, "Contents");
  await page.getByRole("list", { name: "1 file is left out, unless you applied it" }).getByText("map.yaml").waitFor();
});
