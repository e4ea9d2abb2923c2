const timer = setInterval(() => {}, 1000);
process.once("SIGTERM", (...args) => {
  console.log(args);
  clearInterval(timer);
  process.exitCode = 5;
});
process.kill(process.pid);
console.log("sent");
