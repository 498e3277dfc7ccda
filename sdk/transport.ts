// The interface between the client and its two transports, the broker and the Kubernetes API: sending a task or canvas,
// and reading, revoking or forgetting its result.
import type { JsonText } from '#core/base/json-text.ts';
import type { RunOptions } from './call-options.ts';
import type { CanvasNode } from './canvas-node.ts';

/** A WorkflowTemplate, and the values of its parameters as a JSON object. */
export interface TemplateUse {
  readonly template: string;
  readonly parameters: JsonText;
}

/** A request to send one task, canvas or template. */
export interface Sending {
  /** The id of its result. */
  readonly id: string;
  /** Whether the app has chosen the id, and so may have used it before. */
  readonly isIdChosen?: boolean;
  readonly what: CanvasNode | TemplateUse;
  readonly run: RunOptions;
  /** The headers with the caller's trace context. */
  readonly trace?: Readonly<Record<string, unknown>>;
}

/** A request to signal a run. */
export interface SignalSending {
  /** The id of its message, if it is sent through the broker. */
  readonly id: string;
  readonly run: string;
  readonly name: string;
  readonly value: JsonText;
  /** The options of the signal, such as `note`. */
  readonly fields: ReadonlyMap<string, JsonText>;
}

/** The reply to a signal that counted. */
export interface SignalReceipt {
  /** `Duplicate` if an equal signal was accepted before. */
  readonly outcome: 'Accepted' | 'Duplicate';
  /** Whether the step is not due yet. The signal is kept until it is. */
  readonly isEarly: boolean;
}

/** The error of a task. */
export interface Failure {
  readonly type: string;
  readonly message: string;
  readonly traceback: string | undefined;
}

/** The state of a task or canvas at one moment. */
export interface ResultSnapshot {
  /** One of Celery's states, or one that the task has set. */
  readonly state: string;
  /** The result, or the details of the state. */
  readonly valueText?: JsonText;
  readonly failure?: Failure;
  /** Why the result cannot be read however long one waits, and what to do about it. */
  readonly unavailable?: string;
  readonly children: readonly string[];
  /** The id of the primary call, if `unique` has deduplicated this one. */
  readonly mergedInto?: string;
}

/** Access to results. An error with `retryable` set to true means that the next request may succeed. */
export interface Results {
  read(id: string): Promise<ResultSnapshot>;
  /**
   * Calls `changed` when the result may have changed, and once when the subscription is active. Notifications may be
   * lost. Returns a function that unsubscribes.
   */
  listen(id: string, changed: () => void): () => void;
  revoke(id: string, terminate: boolean): Promise<void>;
  /**
   * Revokes a deduplicated call for all its callers. Absent in a transport that sends only canvases, which are never
   * merged.
   */
  revokeUnique?(id: string): Promise<void>;
  forget(id: string): Promise<void>;
}

/** A connection to Arpeggio, through the broker or the Kubernetes API. */
export interface Transport extends Results {
  send(request: Sending): Promise<void>;
  /** Resolves to undefined if the reply comes later, as the result of the signal's id. Throws `SignalRefused`. */
  signal(request: SignalSending): Promise<SignalReceipt | undefined>;
  /** Rejects if a server is unreachable, or rejects the account. */
  check(): Promise<void>;
  close(): Promise<void>;
}
