// The entry point of `arpeggio/client`, the TypeScript client with which programs start tasks and canvases and read
// their results.
import { AsyncResult } from './async-result.ts';
import { Client } from './client.ts';
import { ResultUnavailable, SignalRefused, TaskFailed, TimeoutError } from './result-errors.ts';
import { shareInstanceOf } from './dual-package-instanceof.ts';

const classes = { AsyncResult, Client, ResultUnavailable, SignalRefused, TaskFailed, TimeoutError };
for (const [name, kind] of Object.entries(classes)) shareInstanceOf(kind, name);

export { AsyncResult, type GetOptions, type Progress } from './async-result.ts';
export type {
  CallOptions,
  GroupOptions,
  LimitOptions,
  MapOptions,
  RetryOptions,
  RunOptions,
  SendOptions,
} from './call-options.ts';
export type { Canvas, Signature } from './canvas.ts';
export type { FailedRequest, RunOutcome, TaskException } from './canvas-types.ts';
export { Client } from './client.ts';
export type { BrokerOptions, ClientOptions, KubernetesOptions } from './client-options.ts';
export { chain, chord, group, map } from './composites.ts';
export type { RemoteTask, RemoteTasks } from './remote-task.ts';
export { ResultUnavailable, SignalRefused, TaskFailed, TimeoutError } from './result-errors.ts';
export type { SignalOptions } from './send-signal.ts';
export type { SignalReceipt } from './transport.ts';
export type { WorkflowObject, WorkflowOptions } from './workflow-object.ts';
