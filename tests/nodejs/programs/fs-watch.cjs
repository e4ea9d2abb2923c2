const fs = require("fs");

fs.writeFileSync("level", "info");
const watcher = fs.watch("level", (event, name) => {
  console.log(event, name, fs.readFileSync("level", "utf8"));
  watcher.close();
});
setTimeout(() => fs.writeFileSync("level", "warn"), 10);
