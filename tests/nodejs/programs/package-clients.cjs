// npm install axios node-fetch request
const axios = require("axios");
const serve = require("./support/serve.cjs");

serve(serve.echo, async (url) => {
  console.log((await axios.post(url, { a: 1 }, { params: { b: 2 } })).data, (await axios(`${url}/moved`)).data);
  for (const path of ["/missing", "/slow"]) await axios(url + path, { timeout: 1000 }).catch((error) => console.log(error.message));
  console.log(await (await require("node-fetch")(`${url}/moved`)).json());
  console.log((await require("util").promisify(require("request").post)({ url, json: { c: 3 }, timeout: 5000 })).body);
});
