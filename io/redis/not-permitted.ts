/**
 * Matches the ACL errors of Redis, for a command and for a command in a script. Redis up to 7.0 words the latter
 * differently from Redis 7.2 and Valkey.
 */
export const notPermitted = /\bNOPERM\b|user executing the script can't|ACL failure in script/;

/** Whether Redis refuses because the account lacks the right to a command, a key or a channel. */
export function isNotPermitted(error: unknown): boolean {
  return error instanceof Error && notPermitted.test(error.message);
}
