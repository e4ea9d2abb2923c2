// npm install express@4 pug jade ejs hbs express-handlebars
const app = require("express")();

app.set("views", "support/views");
app.engine("handlebars", require("express-handlebars").engine());
app.get("/:engine", (req, res) => res.render(`page.${req.params.engine}`, { title: "A & B", items: [1, 2] }));
require("./support/visit.cjs")(app, ["/pug", "/jade", "/ejs", "/hbs", "/handlebars"]);
