/** The part of a Workflow's spec that the random graphs use. Durations are milliseconds, such as `1500ms`. */

export type Bound = number | `${number}%`;

export interface TaskFields {
  task?: string;
  args?: unknown[];
  immutable?: boolean;
  countdown?: string;
  retry?: { maxRetries: number; backoff: string; jitter: false };
  cache?: { ttl: string; version?: string };
}

export interface MapFields extends TaskFields {
  over?: unknown[];
  range?: number;
  each?: Element;
  batch?: number;
  maxParallel?: number;
  maxFailures?: Bound;
}

export interface Element extends TaskFields {
  chain?: Element[];
  group?: Element[];
  maxFailures?: Bound;
  chord?: { header: Element[]; body: Element; maxFailures?: Bound };
  map?: MapFields;
  name?: string;
  dependsOn?: string[];
  when?: string;
  onFailure?: 'Continue';
  link?: { task: string }[];
  linkError?: { task: string }[];
}

export interface Graph extends Element {
  finally?: { task: string }[];
  noCache?: boolean;
}

/** Conditions on the input of an element, and their meaning. Undefined means that one cannot be evaluated. */
export const conditions: Readonly<Record<string, (input: unknown) => boolean | undefined>> = {
  'result != null': (input) => input !== null,
  'type(result) == list': (input) => Array.isArray(input),
  'type(result) != int || result % 2 == 0': (input) => typeof input !== 'number' || input % 2 === 0,
  'result > 1': (input) => (typeof input === 'number' ? input > 1 : undefined),
};
