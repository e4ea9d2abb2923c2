class Pod { name = "web"; }
const cycle = { nested: { a: { b: { c: 1 } } } };
cycle.self = cycle;
console.log(new Pod(), cycle, [1, "a", null, undefined, -0, 5n], Symbol("s"), Pod, () => {});
console.log(new Map([["a", { b: 1 }]]), new Set([1]), new Date(0), /x/g, Buffer.from("hi"), new Uint8Array(2), Object.create(null));
console.log(Array.from({ length: 120 }, (_, index) => index));
console.log("%s has %d Pods: %j %%", "web", 3, { a: 1 }, "extra");
