/**
 * Whether an error is Redis's WRONGTYPE: a key has the wrong type for the command, so retrying cannot help. Up to Redis
 * 6.2, the error of a script has a prefix.
 */
export function isWrongType(error: unknown): boolean {
  return error instanceof Error && /^(ERR Error running script .*: )?WRONGTYPE /.test(error.message);
}
