/**
 * A large value that a task's arguments refer to cannot be fetched from the value store, or cannot be passed to the
 * task.
 */
export class ValueUnavailable extends Error {
  override readonly name = 'ValueUnavailable';
  /** The URL of the value, if it is gone or was changed. */
  readonly missingValue: string | undefined;

  constructor(message: string, missingValue?: string) {
    super(message);
    this.missingValue = missingValue;
  }
}

/** A `$result` names a field that a stored result does not have. */
export class NoSuchField extends Error {
  override readonly name = 'NoSuchField';
}
