const os = require("os");

console.log(os.type(), os.tmpdir(), typeof os.hostname(), /^\d+\./.test(os.release()), os.networkInterfaces().lo[0].address);
console.log(os.cpus().length > 0, os.totalmem() >= os.freemem(), os.uptime() >= 0, os.loadavg().length, os.userInfo().uid === process.getuid());
