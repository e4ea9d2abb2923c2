// The `code` benchmark of `cargo xtask bench --page`: the speed and memory of ten Express replicas, with the diagram on screen.

import { open, type } from "./harness.mjs";

const REPLICAS = 10;
const MEASURED_SECONDS = 300;
const WAIT_MS_MAX = 10 * 60 * 1000;

const SERVER = `require("express")().get("/:id", (req, res) => res.json({ id: req.params.id })).listen(80)`;
const DEPLOY = [
  `echo '${SERVER}' > server.js`,
  `printf 'FROM node:20-alpine\\nWORKDIR /app\\nRUN npm install express@4\\nCOPY server.js .\\nCMD ["node", "server.js"]\\n' > Dockerfile`,
  "docker build -q -t example.com/api:1 .",
  "docker push example.com/api:1",
  "kubectl create deployment api --image=example.com/api:1",
  "kubectl expose deployment api --port=80",
  "kubectl run client --image=curlimages/curl --command -- sleep infinity",
  "sleep 30",
].join(" && ");

/** Runs in the worker. Defines `wasmBytes`, which adds the memories of the guest's instances to the simulator's. */
function trackMemory() {
  const memories = new Set([globalThis.memory]);
  WebAssembly.Instance = new Proxy(WebAssembly.Instance, {
    construct(Instance, args) {
      const instance = new Instance(...args);
      memories.add(instance.exports.memory);
      return instance;
    },
  });
  globalThis.wasmBytes = () => [...memories].reduce((sum, memory) => sum + (memory?.buffer.byteLength ?? 0), 0);
}

/** Runs the benchmark on the page at `url`. `report(what, result)` prints one result. */
export async function code(url, report) {
  const { page, context } = await open("", { url });
  context.setDefaultTimeout(WAIT_MS_MAX);

  let commands = 0;
  const run = async (line) => {
    await type(page, `${line}; echo "command ${++commands}: $?"`);
    const pattern = new RegExp(`command ${commands}: (\\d+)`);
    const output = await page.locator(".terminal pre", { hasText: pattern }).textContent();
    if (pattern.exec(output)[1] !== "0") throw new Error(output);
  };
  const sendRequests = (perSecond, seconds) => {
    const loop = `for i in $(seq ${perSecond * seconds}); do curl -s api/$i & sleep ${1 / perSecond}; done; wait`;
    return run(`test $(kubectl exec client -- sh -c '${loop}' | grep -o id | wc -l) = ${perSecond * seconds}`);
  };

  await run("true");
  await page.locator(".timeline select").selectOption({ index: (await page.locator(".timeline option").count()) - 1 });
  const hasMemory = await Promise.all(page.workers().map((worker) => worker.evaluate(() => "memory" in globalThis).catch(() => false)));
  const worker = page.workers()[hasMemory.indexOf(true)];
  await worker.evaluate(trackMemory);
  const mebibytes = async () => (await worker.evaluate(() => globalThis.wasmBytes())) / 2 ** 20;

  await run(DEPLOY);
  await sendRequests(10, 1);
  const withOneReplica = await mebibytes();
  await run(`kubectl scale deployment api --replicas=${REPLICAS} && sleep 30`);
  await sendRequests(10, 10);
  report("wasm memory per additional Express Pod", `${(((await mebibytes()) - withOneReplica) / (REPLICAS - 1)).toFixed(1)} MiB`);

  for (const [perSecond, seconds] of [[10, MEASURED_SECONDS], [100, MEASURED_SECONDS / 10]]) {
    const start = performance.now();
    await sendRequests(perSecond, seconds);
    const speed = (1000 * seconds) / (performance.now() - start);
    report(`${REPLICAS} Express replicas, ${perSecond} requests per second in total`, `${speed.toFixed(0)} times real time`);
  }
  report("wasm memory at the end, with the history", `${(await mebibytes()).toFixed(0)} MiB`);
  await context.close();
}
