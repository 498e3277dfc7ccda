// Reduces error messages to patterns by masking the parts that vary, such as ids, numbers and email addresses, so that
// failures with the same cause fall into one failure group.

/**
 * Matches UUIDs, memory addresses, long hexadecimal ids and numbers. It spares a number within a word, as in `s3`, and
 * the memory limit, exit code or signal of a worker's death.
 */
const varying =
  /\b[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\b|\b0x[\da-f]+|\b(?=[a-f]*\d)[\da-f]{8,}\b|(?<!memory \(limit |exit code |signal )\b\d+(?:[.:-]\d+)*/gi;

const mailAddress = /[\w.+-]+@[\w-]+(?:\.[\w-]+)+/g;

/** Replaces the varying parts of an error with `…`. */
export function errorPatternOf(error: string): string {
  return error.replaceAll(mailAddress, '…').replaceAll(varying, '…');
}

/**
 * The catch-all pattern for errors of a class. It has no parentheses, because `KeyError(…)` is already the pattern of
 * `KeyError(7)`.
 */
export function catchAllPatternOf(type: string): string {
  return `${type}…`;
}

/** Returns the name of the exception's class. */
export function typeOfError(error: string): string {
  return /^<?([\w.]+)/.exec(error)?.[1] ?? 'Error';
}

/** Whether an error belongs to the failure group that displays `shown`, which is an error or a pattern. */
export function matchesErrorPattern(error: string, shown: string): boolean {
  return errorPatternOf(error) === errorPatternOf(shown) || shown === catchAllPatternOf(typeOfError(error));
}
