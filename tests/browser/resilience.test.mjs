// The Resilience test view.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { replaceText } from "./editor-text.mjs";
import { diagram } from "./hands.mjs";
import { assertQuiet, close, openTab, play, press, violations } from "./harness.mjs";

after(close);

const APP = `# Keep this comment.
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 3
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec:
      containers:
      - name: app
        image: nginx:1.27
        readinessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 2}
---
apiVersion: v1
kind: Service
metadata: {name: shop}
spec: {selector: {app: shop}, ports: [{port: 80}]}
`;

test("a finding has a fix that opens in the editor, and a link that replays it", async () => {
  const opened = await play();
  const { page } = opened;
  await openTab(page, "Files");
  await replaceText(page.getByLabel("YAML", { exact: true }), APP);
  await diagram(page, "Resilience test");
  await page.getByLabel("Seeds (random timings)").fill("1");
  await press(page, "Test the file in the editor");
  await page.getByRole("heading", { name: "Resilience test: 1 finding" }).waitFor();
  await page.getByText("Verified by re-running").waitFor();
  assert.deepEqual(await violations(page), []);

  const results = await page.locator(".resilience .results").boundingBox();
  const fixButton = await page.getByRole("button", { name: "Open fix in editor" }).boundingBox();
  assert.ok(results.x + results.width <= fixButton.x, "the results end before the finding starts");

  await press(page, "Open fix in editor");
  await page.waitForFunction(() => /^# Keep this comment[^]*preStop/.test(globalThis.document.querySelector(".editor .rich").value));
  assert.match(await page.locator(".cm-activeLine").textContent(), /lifecycle|terminationGracePeriodSeconds/);

  // In a laptop's window, the editor stands beside the test.
  await page.setViewportSize({ width: 1366, height: 650 });
  const editor = await page.locator("#dock-editor").boundingBox();
  assert.ok(editor.x + editor.width <= (await page.locator(".resilience").boundingBox()).x);

  await press(page, "Replay");
  await page.getByText(/Opened at/).waitFor();
  assertQuiet(opened);
});
