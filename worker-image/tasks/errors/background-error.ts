import type { RaisedError } from '#core/tasks/execution/outcome.ts';

/**
 * An uncaught error that fails no task: it came after its task had ended, or from code that a task module runs by
 * itself. Examples are a rejected promise that nobody awaits, and an `error` event without a listener.
 */
export interface BackgroundError extends RaisedError {
  /** The task that the error comes from. Undefined for a module. */
  readonly request: { readonly id: string; readonly task: string; readonly key: string | undefined } | undefined;
  /** Set if it comes from a shutdown hook, or from a handler of `beforeExit` or `exit`. */
  readonly isInShutdown?: true;
}

/** The type and the message of an error. */
export function describeError({ exception }: RaisedError): string {
  return `${exception.type}: ${(JSON.parse(exception.messageText) as unknown[]).map(String).join(', ')}`;
}
