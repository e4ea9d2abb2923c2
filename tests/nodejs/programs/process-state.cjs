process.env.PORT = 8080;
console.log([process.env.PORT], "MISSING" in process.env, process.argv.length, process.argv[1] === __filename);
process.chdir("support");
console.log(require("path").relative(__dirname, process.cwd()), process.memoryUsage().rss > 0, String(process));
