/**
 * A large value that a task's arguments refer to cannot be fetched from the value store, or cannot be passed to the
 * task.
 */
export class ValueUnavailable extends Error {
  override readonly name = 'ValueUnavailable';
}

/** A `$result` names a field that a stored result does not have. */
export class NoSuchField extends Error {
  override readonly name = 'NoSuchField';
}
