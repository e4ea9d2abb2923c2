const date = new Date("2026-03-04T15:06:07Z");
console.log(`${date}`, date.toLocaleDateString("en-US"), date.toLocaleString(), (-1234567.8912).toLocaleString());
console.log(["b", "A", "é", "a", "Z"].sort((left, right) => left.localeCompare(right)));
