// @ts-check
// Why a Vim command failed.

/** A mistake that Vim also reports. The message is Vim's own. */
export class VimError extends Error {}

/** Something that this editor lacks, and Vim may have. The message names it. */
export class Unsupported extends VimError {
  /**
   * @param {string} name
   * @param {string} textId The interface text that reports it.
   */
  constructor(name, textId = "editor-unsupported") {
    super(name);
    this.textId = textId;
  }
}

/** An option, or a value of one, that this editor lacks. */
export class UnsupportedOption extends Unsupported {
  textId = "editor-unsupported-option";
}
