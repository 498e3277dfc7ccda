// The ways in which one execution of a task can end in the Node worker. `settle.ts` turns an outcome into results to
// store and messages to publish.
import type { JsonText } from '#core/base/json-text.ts';
import type { CeleryException } from '#core/celery/results/exception.ts';
import type { Loss } from '#core/celery/headers/redelivery.ts';
import type { PoisonDetails } from '#core/celery/poison.ts';
import type { DeathCause } from '#core/pools/death-cause.ts';

/** An exception with its traceback. */
export interface RaisedError {
  readonly exception: CeleryException;
  /** Human-readable text; null if there is none. */
  readonly traceback: string | null;
}

/** An object for the value store (`core/celery/values/binary-value.ts`). */
export interface BinaryResult {
  readonly content: Uint8Array;
  /** The length of the value, if it is a list. */
  readonly items: number | undefined;
}

/** An API has refused a call of a queue with `throttle`, with an error of this type. */
export interface Refusal {
  readonly type: string;
  /** How long the call waits alone. With 0 it waits only for its queue. */
  readonly delayMs: number;
}

/** How one execution of a task ended. */
export type Outcome =
  /** `isReference`: the result is in the value store, and the text is a reference to `valueText`. */
  | {
      readonly kind: 'Succeeded';
      readonly resultText: JsonText;
      readonly isReference?: true;
      readonly valueText?: JsonText;
      /** Set instead of `valueText` if the reference points to a binary result. */
      readonly valueBytes?: Uint8Array;
      /** The result of a step with `binary`, until it is stored. The text then lacks its bytes and arrays. */
      readonly binary?: BinaryResult;
    }
  | ({ readonly kind: 'Failed' } & RaisedError)
  /** The task asks to run again under the same id, with `retries` one higher. `maxRetries` null means no limit. */
  | ({
      readonly kind: 'Retried';
      readonly afterSeconds: number;
      readonly maxRetries: number | null;
      /** The task passed no error to its retry, so it fails with MaxRetriesExceededError when no retries remain. */
      readonly isBare: boolean;
    } & RaisedError)
  /** The task stores no result, whatever it did. A duplicate gets the `state` that its primary set before. */
  | { readonly kind: 'Ignored'; readonly state?: { readonly status: string; readonly resultText: JsonText } }
  /**
   * The task has not ended. It asks for its message to be requeued, its batch has left it without an outcome, its
   * server has gone down (`loss`), or an API has refused it (`refusal`).
   */
  | { readonly kind: 'Requeued'; readonly isFromBatch?: true; readonly loss?: Loss; readonly refusal?: Refusal }
  /** No errback is called. The reason is `expired` or `revoked` before the task ran, `terminated` while it ran. */
  | { readonly kind: 'Revoked'; readonly reason: string }
  | { readonly kind: 'NotRegistered' }
  /** The thread or process that ran the task died. */
  | {
      readonly kind: 'Lost';
      readonly message: string;
      /** The message for logs, without user data. Default: `message`. */
      readonly logMessage?: string;
      /** The task alone exhausted the memory limit of its thread. */
      readonly isOutOfMemory?: boolean;
      /** Why it died, without user data. */
      readonly cause?: DeathCause;
      /** The whole worker or its server was lost, and the step does not allow another run. */
      readonly forbiddenBy?: 'onLost';
    }
  | { readonly kind: 'TimedOut'; readonly hardSeconds: number }
  | Poisonous;

/** Too many workers died while they ran this task and no other. */
export interface Poisonous extends PoisonDetails {
  readonly kind: 'Poisonous';
}

/** An outcome after which the message is finished. */
export type EndOutcome = Exclude<Outcome, { readonly kind: 'Requeued' }>;
