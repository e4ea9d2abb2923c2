const fs = require("fs");

const calls = [
  ["readFile", "absent"], ["readFile", "support"], ["writeFile", "absent/file", ""], ["mkdir", "support"], ["rmdir", "support"], ["readdir", "absent"],
  ["stat", "absent"], ["unlink", "absent"], ["rename", "absent", "other"], ["open", "support/settings.json", "wx"],
];
for (const [name, ...args] of calls) {
  try {
    fs[`${name}Sync`](...args);
  } catch (error) {
    console.log(error.errno, error.message);
  }
}
