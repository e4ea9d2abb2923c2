// @ts-check
// Recognizes the files that configure a machine, such as static Pod manifests, the kubelet's settings and `~/.vimrc`.

/**
 * Returns whether a file takes effect when it's saved, so that it must not be sent to the API server.
 * @param {string} path A path in the terminal, or `NODE:PATH` for a file that was opened over `ssh`.
 */
export const isSystemFile = (path) => /^([^/:]+:)?\/(etc|var\/lib)\//.test(path) || /(^|\/)\.(\w+rc|bash_\w+|profile)$/.test(path);
