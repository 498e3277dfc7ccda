import type { JsonText } from '../base/json-text.ts';
import type { CeleryException } from '../celery/exception.ts';
import type { Deaths } from '../celery/poison.ts';
import type { DeathCause } from '../deaths/death-cause.ts';

/** An exception, and where it was thrown. */
export interface Raised {
  readonly exception: CeleryException;
  /** Readable by people; null when there is none. */
  readonly traceback: string | null;
}

/** An object for the value store (`core/celery/binary-value.ts`). */
export interface BinaryResult {
  readonly content: Uint8Array;
  /** The length of the value, if it is a list. */
  readonly items: number | undefined;
}

/** How one run of a task ended, as a word; `settle` acts on it. */
export type Outcome =
  /** `isReference`: the result is in the value store, and the text is a reference to `valueText`. */
  | {
      readonly kind: 'Succeeded';
      readonly resultText: JsonText;
      readonly isReference?: true;
      readonly valueText?: JsonText;
      /** In place of `valueText`, if the reference leads to a binary result. */
      readonly valueBytes?: Uint8Array;
      /** The result of a step with `binary`, until it is stored. The text then lacks its bytes and arrays. */
      readonly binary?: BinaryResult;
    }
  | ({ readonly kind: 'Failed' } & Raised)
  /** The task asks to run again under the same id, with `retries` one higher. `maxRetries` null means no limit. */
  | ({
      readonly kind: 'Retried';
      readonly afterSeconds: number;
      readonly maxRetries: number | null;
      /** The task named no error of its own: past the last retry it fails with MaxRetriesExceededError. */
      readonly isBare: boolean;
    } & Raised)
  /** The task wants no result, whatever it did. A merged call gets the `state` that its survivor has set before. */
  | { readonly kind: 'Ignored'; readonly state?: { readonly status: string; readonly resultText: JsonText } }
  /** The task wants its message back in its queue, so it has not ended. */
  | { readonly kind: 'Requeued' }
  /** No errback is called. The reason is `expired` or `revoked` before the task ran, `terminated` while it ran. */
  | { readonly kind: 'Revoked'; readonly reason: string }
  | { readonly kind: 'NotRegistered' }
  /** The thread or process that ran the task is gone. */
  | {
      readonly kind: 'Lost';
      readonly message: string;
      /** The message for a log, without anything that a user wrote. Default: the message. */
      readonly told?: string;
      /** The task alone used up the memory that its thread may have. */
      readonly isOutOfMemory?: boolean;
      /** Why it died, without anything that a user wrote. */
      readonly cause?: DeathCause;
    }
  | { readonly kind: 'TimedOut'; readonly hardSeconds: number }
  | Poisonous;

/** Too many workers died while they ran this task and no other. */
export interface Poisonous extends Deaths {
  readonly kind: 'Poisonous';
}

/** An outcome after which the message is finished. */
export type EndOutcome = Exclude<Outcome, { readonly kind: 'Requeued' }>;
