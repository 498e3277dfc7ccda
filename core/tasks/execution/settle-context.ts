// The inputs of `settle`, which decides what a worker stores, sends and acknowledges when a task has ended.

/** What `settle` needs from its worker: the time, new ids, and the registered tasks. Passing them in keeps it pure. */
export interface SettleContext {
  readonly nowMs: number;
  /** A fresh UUID at every call: for ids of tasks and groups and for delivery tags. */
  readonly newId: () => string;
  /** How many positional arguments a task of this worker takes; undefined for a task that it does not know. */
  readonly arityOf: (task: string) => number | undefined;
  /** The default options for sending a task that this worker has registered. Default: none for any task. */
  readonly defaultsOf?: (task: string) => SendingDefaults | undefined;
  /** The sender's name in published messages. */
  readonly origin: string;
}

/** Options of a task that apply to a message for it, unless the sender sets them. */
export interface SendingDefaults {
  /** From 0 to 9, where 9 is the most urgent. */
  readonly priority?: number | undefined;
  readonly ignoreResult?: boolean | undefined;
}
