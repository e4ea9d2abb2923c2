const startedAt = process.hrtime.bigint();
for (const end = Date.now() + 50; Date.now() < end; );
console.log(process.hrtime.bigint() - startedAt > 40_000_000n, performance.now() > 40, process.uptime() < 60);

let rounds = 0;
(function spin() {
  if (++rounds < 250) setImmediate(spin);
  else console.log(rounds);
})();
