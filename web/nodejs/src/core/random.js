// @ts-check
// The process's only source of randomness: the sfc32 generator, seeded by the runtime so that replays match.

let [a, b, c, counter] = [0, 0, 0, 1];

/** @param {number} seed */
export function seedRandom(seed) {
  [a, b, c, counter] = [0x9e3779b9, 0x243f6a88, seed, 1];
  // Similar seeds need a few rounds to diverge.
  for (let round = 0; round < 15; round++) randomUint32();
}

export function randomUint32() {
  const result = (a + b + counter) | 0;
  counter = (counter + 1) | 0;
  a = b ^ (b >>> 9);
  b = (c + (c << 3)) | 0;
  c = (((c << 21) | (c >>> 11)) + result) | 0;
  return result >>> 0;
}

export function random() {
  return ((randomUint32() >>> 5) * 2 ** 26 + (randomUint32() >>> 6)) / 2 ** 53;
}
