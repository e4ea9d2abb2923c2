// npm install express@4 express-handlebars@5 uuid@3 prom-client@11
const app = require("express")();
const metrics = require("prom-client");

metrics.collectDefaultMetrics();
console.log(require("uuid/v4")().length, metrics.register.metrics().includes("process_cpu_seconds_total"));
app.set("views", "support/views").set("view engine", "handlebars");
app.engine("handlebars", require("express-handlebars")({ defaultLayout: "main" }));
app.get("/", (req, res) => res.render("page", { title: "Old", items: [] }));
require("./support/visit.cjs")(app, ["/"]);
