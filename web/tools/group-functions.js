// @ts-check
// Groups the worker's functions into modules by the visits that call them, with agglomerative clustering.

/**
 * The functions that one kind of visit calls.
 * @typedef {object} Profile
 * @property {string[]} keys Its names in the manifest.
 * @property {number[]} start The functions that it calls until it's live.
 * @property {number[]} all Those and the ones that it calls later.
 * @property {number[]} [hot] The functions that it calls most often.
 */

/**
 * `users` has a bit for each list of functions that needs the group.
 * @typedef {{ functions: number[], bytes: number, users: Uint8Array }} Group
 */

/** What a further file costs a visit, in bytes of code: its request, its imports and a worse compression. */
const FILE_BYTES = 4_000;
/** What a further file costs the site, in the same unit. Every page lists it, and the offline copy has it. */
const MODULE_BYTES = 40_000;

/**
 * Partitions the functions of some lists, so that each list needs few groups and little code that it doesn't have.
 * @param {number[][]} lists
 * @param {number[]} weights How much a byte counts for each list.
 * @param {number[]} sizes The length of each function.
 */
export function groupFunctions(lists, weights, sizes) {
  const tables = weightTables(weights);
  const groups = exactGroups(lists, sizes);
  const nearest = new Map(groups.map((group) => [group, nearestTo(group, groups, tables)]));

  while (groups.length > 1) {
    const [group, known] = [...nearest].reduce((best, entry) => (entry[1].cost < best[1].cost ? entry : best));

    // A merge may have changed that neighbor since.
    const current = nearestTo(group, groups, tables);
    nearest.set(group, current);
    if (current.cost > known.cost) continue;
    if (current.cost > MODULE_BYTES) break;

    const { other } = current;
    group.functions.push(...other.functions);
    group.bytes += other.bytes;
    group.users = group.users.map((bits, at) => bits | other.users[at]);
    groups.splice(groups.indexOf(other), 1);
    nearest.delete(other);
    nearest.set(group, nearestTo(group, groups, tables));
  }
  return groups.sort((left, right) => right.bytes - left.bytes).map(({ functions }) => functions);
}

/**
 * Groups the functions that are in exactly the same lists.
 * @param {number[][]} lists
 * @param {number[]} sizes
 */
function exactGroups(lists, sizes) {
  const usersOf = sizes.map(() => new Uint8Array(Math.ceil(lists.length / 8)));
  for (const [user, list] of lists.entries()) {
    for (const index of list) usersOf[index][user >> 3] |= 1 << (user & 7);
  }

  /** @type {Map<string, Group>} */
  const groups = new Map();
  for (const [index, users] of usersOf.entries()) {
    if (!users.some(Boolean)) continue;
    const group = groups.get(users.join()) ?? { functions: [], bytes: 0, users };
    group.functions.push(index);
    group.bytes += sizes[index];
    groups.set(users.join(), group);
  }
  return [...groups.values()];
}

/**
 * Finds the group whose merge with this one adds the fewest bytes, summed over all lists.
 * @param {Group} group
 * @param {Group[]} groups
 * @param {Float64Array[]} tables The result of {@link weightTables}.
 */
function nearestTo(group, groups, tables) {
  let best = { other: group, cost: Infinity };
  for (const other of groups) {
    if (other === group) continue;

    let cost = 0;
    for (let at = 0; at < group.users.length; at++) {
      const own = group.users[at];
      const others = other.users[at];
      const weight = tables[at];
      cost += weight[own & ~others] * other.bytes + weight[others & ~own] * group.bytes - weight[own & others] * FILE_BYTES;
    }
    if (cost < best.cost) best = { other, cost };
  }
  return best;
}

/**
 * Returns a table for each byte of `users`, with the total weight of each combination of its bits.
 * @param {number[]} weights
 */
function weightTables(weights) {
  return Array.from({ length: Math.ceil(weights.length / 8) }, (_, at) => {
    const own = weights.slice(8 * at, 8 * at + 8);
    return Float64Array.from({ length: 256 }, (_, bits) => own.reduce((sum, weight, bit) => sum + weight * ((bits >> bit) & 1), 0));
  });
}
