// Starts the model in its worker, with what the page has fetched for it: the compiled binary and the texts that the
// model reads.
import init from "./worker.js";

/** Fetches a lesson, or another text that is read late, while the model waits for it. */
const lateFrom = (folder) => (name) => {
  const request = new XMLHttpRequest();
  request.open("GET", `${folder}${name}.yaml`, false);
  request.send();
  return request.status === 200 ? request.responseText : undefined;
};

addEventListener(
  "message",
  async ({ data: { module, texts, late, expects, rest } }) => {
    globalThis.texts = texts;
    globalThis.expects = expects;
    globalThis.late = lateFrom(late);
    try {
      const join = await begin(init, module, rest.address, rest.early);
      rest.port.onmessage = ({ data }) => join(data);
    } catch (error) {
      reportError(error);
    }
  },
  { once: true },
);
