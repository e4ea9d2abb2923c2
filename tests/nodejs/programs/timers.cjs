let count = 0;
setInterval(function (label) {
  console.log(label, ++count);
  if (count === 3) clearInterval(this);
}, 30, "interval");
setTimeout(() => clearTimeout(second), 5);
const second = setTimeout(() => console.log("cleared"), 5);
clearTimeout(Number(setTimeout(() => console.log("cleared by number"))));
clearImmediate(setImmediate(() => console.log("cleared immediate")));
console.log(setTimeout(() => console.log("unreferenced"), 60_000).unref().hasRef());
