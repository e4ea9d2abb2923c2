// npm install express@5
require("./support/express-app.cjs");
