// The loopback servers that benchmarks put in front of the page: a slow connection, and an article with figures.

import { once } from "node:events";
import { createServer, get } from "node:http";
import { buffer } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { gzipSync } from "node:zlib";

/** 1.6 Mbit/s. */
const BYTES_PER_MS = 200;
const ROUND_TRIP_MS = 150;
const CHUNK_BYTES = 4_000;
const DIAGRAMS = ["cluster", "service", "deployment", "pod", "labels", "shelf", "namespace", "race", "rights", "reach"];

/**
 * Calls `action` with a URL that serves the page at `url` with gzip, over one slow link that all responses share.
 * Chromium's network emulation is set per target, whereas a proxy also covers workers and the service worker.
 */
export function serveSlowly(url, action) {
  const { hostname, port, pathname } = new URL(url);
  let linkFreeMs = 0;

  async function forward(request, response) {
    const readyMs = performance.now() + ROUND_TRIP_MS;
    const [upstream] = await once(get({ hostname, port, path: request.url, headers: request.headers }), "response");
    const headers = { ...upstream.headers };
    let body = await buffer(upstream);
    if (upstream.statusCode === 200 && !/\.(bin|png|woff2)$/.test(request.url)) {
      body = gzipSync(body);
      Object.assign(headers, { "content-encoding": "gzip", "content-length": body.length });
    }

    await sleepUntil(readyMs);
    response.writeHead(upstream.statusCode, headers);
    for (let offset = 0; offset < body.length && !response.destroyed; offset += CHUNK_BYTES) {
      const chunk = body.subarray(offset, offset + CHUNK_BYTES);
      // Deadlines build on each other, so that late timers don't lower the rate.
      linkFreeMs = Math.max(linkFreeMs, readyMs) + chunk.length / BYTES_PER_MS;
      await sleepUntil(linkFreeMs);
      response.write(chunk);
    }
    response.end();
  }

  const handler = (request, response) => forward(request, response).catch(() => response.destroy());
  return serve(handler, (origin) => action(origin + pathname));
}

/** Calls `action` with the URL of an article that embeds ten figures from the page at `url`, each with `attributes`. */
export function serveArticle(url, attributes, action) {
  const html = `<!doctype html><title>An article</title><script type="module" src="${url}embed/orrery.js"></script>
    <style>body { margin: 0 auto; width: 720px } orrery-cluster { display: block; height: 420px }</style>
    ${DIAGRAMS.map((name) => `<p>A paragraph.</p><orrery-cluster show="${name}" ${attributes}></orrery-cluster>`).join("")}`;
  return serve((_, response) => response.writeHead(200, { "Content-Type": "text/html" }).end(html), action);
}

async function serve(handler, action) {
  const server = createServer(handler);
  await once(server.listen(0, "127.0.0.1"), "listening");

  try {
    return await action(`http://127.0.0.1:${server.address().port}`);
  } finally {
    server.close();
    server.closeAllConnections();
  }
}

function sleepUntil(deadlineMs) {
  return sleep(Math.max(0, deadlineMs - performance.now()));
}
