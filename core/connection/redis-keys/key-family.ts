/**
 * A family of Redis keys with one purpose and one lifetime: a row of the table in `key-families.ts`. The texts are
 * Markdown, for `docs/look-up/redis-keys.md`.
 */
export interface KeyFamily {
  /** The key patterns below the connection's prefix. `<name>` and `*` match any text. */
  readonly keys: readonly string[];
  readonly holds: string;
  readonly owner: string;
  readonly lifetime: string;
  readonly cap: string;
  /** Default: Redis, when the key expires. */
  readonly deletedBy?: string;
  /** How long a key may outlast its owner with default settings. 0: it is deleted. Undefined only for keys that are not ours. */
  readonly lingerSeconds: number | undefined;
  /** Set if its size has a limit that does not depend on the number of tasks and runs. */
  readonly isFixed?: true;
}

export const minutes = 60;
export const hours = 3_600;
export const days = 86_400;
