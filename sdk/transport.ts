import type { JsonText } from '#core/base/json-text.ts';
import type { RunOptions } from './call-options.ts';
import type { CanvasNode } from './canvas-node.ts';

/** A WorkflowTemplate, and the values of its parameters as the text of an object. */
export interface TemplateUse {
  readonly template: string;
  readonly parameters: JsonText;
}

/** One task, canvas or template on its way. */
export interface Sending {
  /** The id of its result. */
  readonly id: string;
  readonly what: CanvasNode | TemplateUse;
  readonly run: RunOptions;
  /** The headers that tell the caller's trace. */
  readonly trace?: Readonly<Record<string, unknown>>;
}

/** The error of a task. */
export interface Failure {
  readonly type: string;
  readonly message: string;
  readonly traceback: string | undefined;
}

/** What is known of a task or canvas at one moment. */
export interface Reading {
  /** One of Celery's states, or one that the task has set. */
  readonly state: string;
  /** The result, or the details of the state. */
  readonly valueText?: JsonText;
  readonly failure?: Failure;
  /** Why waiting for the result is of no use, and the way out. */
  readonly unavailable?: string;
  readonly children: readonly string[];
  /** The id of the unique call into which this one was merged. */
  readonly mergedInto?: string;
}

/** An error with `retryable` set to true says that the server may answer the next time. */
export interface Results {
  read(id: string): Promise<Reading>;
  /**
   * Calls `changed` when a new look may be worth it, also once the listening has begun. Calls may be missing. Returns a
   * function that stops them.
   */
  listen(id: string, changed: () => void): () => void;
  revoke(id: string, terminate: boolean): Promise<void>;
  /** Revokes a unique call for all its callers. Absent where only canvases are sent, which are never merged. */
  revokeUnique?(id: string): Promise<void>;
  forget(id: string): Promise<void>;
}

/** A way to Arpeggio: the broker, or the Kubernetes API. */
export interface Transport extends Results {
  send(sending: Sending): Promise<void>;
  /** Rejects if a server does not answer, or refuses the account. */
  check(): Promise<void>;
  close(): Promise<void>;
}
