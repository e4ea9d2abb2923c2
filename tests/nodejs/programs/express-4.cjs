// npm install express@4
require("./support/express-app.cjs");
