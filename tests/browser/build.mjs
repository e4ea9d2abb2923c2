// Which build of the page is under test. `cargo xtask test` sets ORRERY_PAGE to `play`, or with `--full` to `release`.

export const isRelease = process.env.ORRERY_PAGE === "release";

/**
 * Returns the options of a test that is reported as skipped on the play build.
 * @param {string} feature What the test needs from the release build.
 */
export const needsRelease = (feature) => ({ skip: !isRelease && `only the release build has ${feature}: run \`cargo xtask test --full\`` });
