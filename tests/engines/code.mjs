// Checks that a browser runs Node.js programs exactly as the native binary does. The binary replays links that the browser made,
// and compares their trace hashes with its own.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

const ANSWERS = "kubectl get configmaps -l order -o jsonpath='{.items[*].metadata.annotations.answer}'";
/** Shows why an answer is missing. */
const STATE = "date; kubectl get pods,configmaps; for pod in server controller; do kubectl logs $pod; kubectl logs $pod --previous; done";
/** A time at which the server hasn't answered the first request yet. */
const PENDING_AT = 42;

const orrery = (...args) => spawnSync(process.env.ORRERY ?? "target/debug/orrery", args, { encoding: "utf8", maxBuffer: 2 ** 26 });

/** Returns the fragment that opens the scenario. */
export const codeScenario = () => orrery("link", "tests/engines/code.yaml").stdout.trim();

function assertSameNatively(link, answers) {
  const folder = mkdtempSync(join(tmpdir(), "orrery-code-"));
  writeFileSync(join(folder, "link.txt"), link);
  const { stdout, stderr } = orrery("run", "--replay", join(folder, "link.txt"), "--output=json");
  rmSync(folder, { recursive: true });

  assert.match(stderr, /^trace \w{16} at .*, as reported$/m);
  for (const answer of answers.split(" ")) assert.ok(stdout.includes(JSON.stringify(answer)), `the native run lacks ${answer}`);
}

/** `call(method, ...args)` calls a method of a figure that shows {@link codeScenario}. */
export async function compareWithNative(call) {
  const check = async (expected) => {
    const link = await call("link");
    const { text, code } = await call("run", ANSWERS);
    if (!expected.test(text)) {
      const state = await call("run", STATE);
      assert.fail(`The answers are ${JSON.stringify(text)}, which doesn't match ${expected}. The exit code is ${code}.\n${state.text}\nTo replay the run: ${link}`);
    }
    assertSameNatively(link, text.trim());
  };

  await call("seek", 60);
  await check(/^\{"number":1,"depth":\d{3},"nested":"RangeError"\S+\}\s*$/);

  await call("seek", PENDING_AT);
  assert.equal((await call("run", ANSWERS)).text.trim(), "");
  await call("seek", 50);
  await check(/^\{"number":1,\S+\}\s*$/);

  // A command that writes in the past starts a branch, in which both requests are pending at once.
  await call("seek", PENDING_AT);
  await call("run", "kubectl create configmap second && kubectl label configmap second order=yes");
  await call("play");
  await call("run", "sleep 5");
  await call("pause");
  await check(/^\{"number":1,\S+\} \{"number":2,\S+\}\s*$/);
}
