export type SuiteName =
  | 'static'
  | 'unit'
  | 'golden'
  | 'scenarios'
  | 'simulation'
  | 'conformance'
  | 'end-to-end'
  | 'servers'
  | 'integration'
  | 'cluster';

export const QUICK_SUITES: readonly SuiteName[];
export const OTHER_SUITES: readonly SuiteName[];
export const SUITES: readonly SuiteName[];
export const USAGE: string;

/** What the words after `npm test --` ask for. */
export interface Request {
  readonly suites: readonly SuiteName[];
  readonly changed: { readonly since: string | undefined } | undefined;
  readonly failed: boolean;
  readonly list: boolean;
  readonly keepTimes: boolean;
  readonly help: boolean;
  /** Words that mean nothing. */
  readonly unknown: readonly string[];
}

export function requestOf(words: readonly string[]): Request;
