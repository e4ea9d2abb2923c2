let watch;
require("./support/serve.cjs")((request, response) => (watch = response).write("ADDED"), async (url) => {
  const controller = new AbortController();
  const response = await fetch(url, { signal: controller.signal });
  try {
    for await (const event of response.body.pipeThrough(new TextDecoderStream())) {
      console.log(event);
      if (event === "ADDED") watch.write("DELETED");
      else controller.abort();
    }
  } catch (error) {
    console.log(error.name);
  }
});
