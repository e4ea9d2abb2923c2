let rounds = 0;
process.on("beforeExit", (code) => {
  console.log("beforeExit", code);
  if (++rounds < 3) setTimeout(() => (process.exitCode = rounds), 1);
});
process.on("exit", (code) => console.log("exit event", code));
