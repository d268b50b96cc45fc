/** The errors with which an `Environment` or an export rejects an input. */

/** An input that cannot become a page. The message is for the user. */
export class PageError extends Error {
  /** The message for the page itself, which must not reveal a folder of the user. */
  readonly pageMessage: string;

  constructor(message: string, pageMessage = message) {
    super(message);
    this.pageMessage = pageMessage;
  }
}

/** The publish rule omits a file, which does not fail the export. The message is the reason. */
export class OmittedFileError extends PageError {}
