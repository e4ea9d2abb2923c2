// npm install express@4 morgan cors helmet cookie-parser express-session method-override compression http-errors debug serve-favicon
const app = require("express")();

const log = [];
require("debug")("app")("hidden");
app.use(require("serve-favicon")(Buffer.from("icon")));
app.use(require("morgan")(":method :url :status :res[content-length] :remote-addr", { stream: { write: (line) => log.push(line) } }));
for (const name of ["cors", "helmet", "cookie-parser", "method-override", "compression"]) app.use(require(name)());
app.use(require("express-session")({ secret: "secret", genid: () => "id", resave: false, saveUninitialized: true }));
app.get("/", (req, res) => res.json(req.cookies));
app.get("/large", (req, res) => res.send("x".repeat(3000)));
app.use((req, res, next) => next(require("http-errors")(404)));
app.use((error, req, res, next) => (error.status ? res.status(error.status).send(error.message) : next(error)));

const headers = ["access-control-allow-origin", "x-frame-options", "set-cookie", "vary"];
require("./support/visit.cjs")(app, [{ path: "/", headers: { Cookie: "a=1" } }, "/none", "/favicon.ico"], headers).then(() => {
  console.log(log);
  require("./support/serve.cjs")(app, async (url) => {
    const request = require("http").get(`${url}/large`, { headers: { "Accept-Encoding": "gzip, br" } });
    const [response] = await require("events").once(request, "response");
    console.log(response.resume().statusCode, "content-encoding" in response.headers);
  });
});
