import { limits } from './limits.ts';

/**
 * Limits on the values of a workflow, in bytes of UTF-8 as JSON. The administrator of an operator can set `resultBytes`
 * and `listBytes`; `messageBytes` follows from the operator's memory.
 */
export interface PayloadLimits {
  /** One task's result. A larger one fails its step with ResultTooLarge. */
  readonly resultBytes: number;
  /**
   * A list of results for the body of a chord, an argument that names results, or a final result. At least
   * `resultBytes`.
   */
  readonly listBytes: number;
  /** All arguments of one message. Default: `limits.argumentBytes`. */
  readonly messageBytes?: number;
  /**
   * Set if there is a value store: which longer lists are passed by reference. The final result can be only if its
   * reader can reach both the run store and the value store.
   */
  readonly byReference?: 'ForTasks' | 'AlsoFinal';
}

/** The limits when the administrator sets none, and for workflows that run without an operator. */
export const defaultPayloadLimits: PayloadLimits = { resultBytes: limits.resultBytes, listBytes: limits.listBytes };

/** The chart's names for these limits. Errors name them to tell the administrator how to raise a limit. */
const settings = {
  resultBytes: 'payloads.maxResultBytes in the Helm chart',
  listBytes: 'payloads.maxListBytes in the Helm chart, up to a sixteenth of its resources.limits.memory',
  messageBytes: 'resources.limits.memory in the Helm chart (a message may use a sixteenth of it)',
} as const;

/** The advice that ends an error message about a value that is too large. */
export function raiseLimitHint(limit: keyof typeof settings): string {
  return `the administrator may raise ${settings[limit]}`;
}

/** Advice for a list that is too large when no value store is configured. */
export const valueStoreHint =
  'configure a value store (object store or volume) in the values key of the connection Secret';

export function listTooLargeHint(hasValueStore: boolean): string {
  return `${hasValueStore ? '' : `${valueStoreHint}, or `}return references instead of values; ${raiseLimitHint('listBytes')}`;
}
