// @ts-check
// Descriptions of files.

/** @type {Record<string, number>} */
const TYPE_BITS = { file: 0o100000, dir: 0o040000, link: 0o120000 };

class Entry {
  #kind;

  /** @param {string} kind */
  constructor(kind) {
    this.#kind = kind;
  }
  isFile() {
    return this.#kind === "file";
  }
  isDirectory() {
    return this.#kind === "dir";
  }
  isSymbolicLink() {
    return this.#kind === "link";
  }
  isBlockDevice() {
    return false;
  }
  isCharacterDevice() {
    return false;
  }
  isFIFO() {
    return false;
  }
  isSocket() {
    return false;
  }
}

export class Stats extends Entry {
  /** @param {Record<string, any>} stat The result of a `stat` call. */
  constructor({ kind, size = 0, mode = 0, uid = 0, gid = 0, mtimeMs = 0 }) {
    super(kind);
    Object.assign(this, {
      dev: 0,
      mode: TYPE_BITS[kind] | mode,
      nlink: 1,
      uid,
      gid,
      rdev: 0,
      blksize: 4096,
      ino: 0,
      size,
      blocks: Math.ceil(size / 4096) * 8,
    });
    for (const time of ["atime", "mtime", "ctime", "birthtime"])
      Object.assign(this, { [`${time}Ms`]: mtimeMs, [time]: new Date(mtimeMs) });
  }
}

export class Dirent extends Entry {
  /**
   * @param {string} kind
   * @param {string} name
   * @param {string} parentPath
   */
  constructor(kind, name, parentPath) {
    super(kind);
    Object.assign(this, { name, parentPath, path: parentPath });
  }
}
