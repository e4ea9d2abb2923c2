// Keeps the page in the browser, for days without a network, and says when there is a new one. Nothing depends on this: a
// browser that refuses it just needs its network.
const HOUR_MS = 3_600_000;
/** What was done last is kept after so long: see `session.rs`. */
const KEPT_MS = 1_600;

const build = document.querySelector('meta[name="orrery-build"]').content;

/** Keeps the files that the script at `address` lists. */
export async function keep(address) {
  const { serviceWorker } = navigator;
  const registration = await serviceWorker.register(address);
  // A service worker becomes active only after it has stored every file.
  if (!registration.active) serviceWorker.ready.then(() => dispatchEvent(new Event("orrery-offline-ready")));

  const look = () => registration.waiting && greet(registration.waiting);
  registration.addEventListener("updatefound", () => {
    registration.installing?.addEventListener("statechange", look);
  });
  look();
  const ask = () => document.hidden || registration.update().catch(() => {});
  setInterval(ask, HOUR_MS);
  document.addEventListener("visibilitychange", ask);
}

/** A keeper of files that waits: it takes over at once if it keeps those of this page, else somebody is asked. */
function greet(waiting) {
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = () => offer(() => change(waiting));
  waiting.postMessage({ build }, [port2]);
}

function offer(accept) {
  if (document.querySelector(".news")) return;
  const news = document.createElement("aside");
  news.className = "news";
  news.setAttribute("aria-label", "Update available");
  const words = document.createElement("p");
  words.textContent = "A new version of Orrery is available. Reloading keeps your cluster.";
  words.setAttribute("role", "status");
  const button = (text, does) => {
    const own = document.createElement("button");
    own.type = "button";
    own.className = "button";
    own.textContent = text;
    own.addEventListener("click", () => {
      news.remove();
      does();
    });
    return own;
  };
  const take = button("Reload now", accept);
  take.classList.add("primary");
  news.append(words, button("Later", () => {}), take);
  document.body.append(news);
}

/** The page keeps a link to its cluster soon after each thing that was done, and finds it again in its new version. */
function change(waiting) {
  navigator.serviceWorker.addEventListener("controllerchange", () => location.reload(), { once: true });
  setTimeout(() => waiting.postMessage({ accepted: true }), KEPT_MS);
}
