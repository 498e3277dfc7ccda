/**
 * Thrown for text that is not valid YAML, or that kubectl would reject. `offset` counts from the start of the document.
 */
export class Refused extends Error {
  readonly offset: number;

  constructor(offset: number, message: string) {
    super(message);
    this.offset = offset;
  }
}
