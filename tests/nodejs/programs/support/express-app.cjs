const express = require("express");

const app = express();
app.set("env", "production");
app.use(express.json(), express.urlencoded({ extended: true }));
app.get("/", (req, res) => res.send("<h1>Grüße</h1>"));
app.get("/items/:id", (req, res) => res.json({ ...req.params, query: req.query, ip: req.ip, host: req.hostname, protocol: req.protocol }));
app.post("/items", (req, res) => res.status(201).cookie("last", "a b").json(req.body));
app.get("/old", (req, res) => res.redirect("/"));
app.get("/later", (req, res) => setTimeout(() => res.sendStatus(204), 5));
app.get("/throw", () => { throw new Error("broken"); });
app.use("/files", express.static(`${__dirname}/public`, { etag: false }));
app.get("/file", (req, res) => res.sendFile(`${__dirname}/public/index.html`, { headers: { ETag: "fixed" } }));

const post = (type, body) => ({ method: "POST", path: "/items", headers: { "Content-Type": `application/${type}` }, body });
require("./visit.cjs")(app, [
  "/", "/items/7?a[b]=1&c=2&c=3", "/items/%E0", "/old", "/later", "/throw", "/none", "/files", "/files/", "/files/none", "/file",
  post("json", '{"n":"é"}'), post("json", "{"), post("x-www-form-urlencoded", "a=1&b[]=2"),
  { method: "HEAD", path: "/" }, { path: "/", headers: { "If-None-Match": "*" } }, { path: "/files/", headers: { Range: "bytes=3-5" } },
], ["content-type", "content-length", "etag", "location", "set-cookie"]);
