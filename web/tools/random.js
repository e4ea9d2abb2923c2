// @ts-check
// Seeded random numbers for the build's profiles and for tests.

/**
 * Returns a function that gives the next whole number below a limit. This is Lehmer's generator.
 * @param {number} seed A positive whole number. Small seeds that are close together start with similar numbers.
 * @returns {(limit: number) => number}
 */
export function randomStream(seed) {
  let state = seed;
  return (limit) => {
    state = (state * 48_271) % 0x7fff_ffff;
    return state % limit;
  };
}
