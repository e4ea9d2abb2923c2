exports.early = 1;
console.log(require("./support/cycle.cjs"), require.main === module, module.parent, this === exports);
exports.late = 2;

const settings = require("./support/settings");
console.log(settings, settings === require("./support/settings.json"), require("node:fs") === require("fs"));
delete require.cache[require.resolve("./support/settings")];
console.log(settings === require("./support/settings"), require("./support/counter.mjs").count);
