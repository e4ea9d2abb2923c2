exports.seen = { ...require("../modules-commonjs.cjs") };
exports.isMain = require.main === module;
