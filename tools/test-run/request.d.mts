export type SuiteName =
  | 'static'
  | 'unit'
  | 'golden'
  | 'scenarios'
  | 'cli'
  | 'simulation'
  | 'conformance'
  | 'end-to-end'
  | 'servers'
  | 'gpu'
  | 'integration'
  | 'cluster';

export const QUICK_SUITES: readonly SuiteName[];
export const SERVER_SUITES: readonly SuiteName[];
export const OTHER_SUITES: readonly SuiteName[];
export const SUITES: readonly SuiteName[];
export const USAGE: string;

/** What the words after `npm test --` ask for. */
export interface Request {
  readonly suites: readonly SuiteName[];
  readonly paths: readonly string[];
  readonly changed: { readonly since: string | undefined } | undefined;
  readonly failed: boolean;
  /** Whether `paths`, `changed` or `failed` selects the files. */
  readonly selectsFiles: boolean;
  /** Whether to include what only the full run has. */
  readonly isFull: boolean;
  /** How many rounds to run under CPU load. */
  readonly repeat: number | undefined;
  /** `index` counts from 1. */
  readonly shard: { readonly index: number; readonly count: number } | undefined;
  readonly list: boolean;
  readonly keepTimes: boolean;
  readonly help: boolean;
  /** Words that mean nothing. */
  readonly unknown: readonly string[];
}

export function requestOf(words: readonly string[]): Request;
