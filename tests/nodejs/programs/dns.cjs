const dns = require("dns");

dns.lookup("localhost", 4, async (...result) => console.log(result, await dns.promises.lookup("127.0.0.1", { all: true })));
