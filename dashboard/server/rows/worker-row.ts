// Converts a worker pod to the compact row that the dashboard's server streams to browsers, including why the pod is
// not running or how its container last ended.
import { defined } from '#core/base/defined.ts';
import { startupFailedPrefix, withoutUserText } from '#core/tasks/execution/startup-report.ts';
import { defaultContainerAnnotation, findMainContainer, poolLabel } from '#core/resources/worker-pool/worker-labels.ts';
import { stopDeadlineOf, type StoppablePod } from '#core/reports/why/runs/interruptions.ts';
import type { KubeObject } from '#io/kube/object.ts';
import type { WorkerRow } from '../../messages.ts';
import { isConditionTrue, rowMetadataOf, rowSentenceOf, falseConditionMessage } from './row-fields.ts';

interface ReasonAndMessage {
  readonly reason?: string;
  readonly message?: string;
}

interface Termination extends ReasonAndMessage {
  readonly exitCode: number;
}

interface Container {
  readonly name: string;
  readonly restartCount?: number;
  readonly state?: { readonly waiting?: ReasonAndMessage; readonly terminated?: Termination };
  readonly lastState?: { readonly terminated?: Termination };
}

/** The fields of a pod that its row shows. */
export interface WorkerPod extends KubeObject {
  readonly spec?: NonNullable<StoppablePod['spec']> & { readonly nodeName?: string };
  readonly status?: ReasonAndMessage & {
    readonly phase?: string;
    readonly conditions?: readonly { readonly type: string; readonly status: string; readonly message?: string }[];
    readonly containerStatuses?: readonly Container[];
  };
}

export function workerRow(pod: WorkerPod): WorkerRow {
  const { metadata, spec, status } = pod;
  const container = findMainContainer(metadata, status?.containerStatuses) ?? { name: '' };
  return {
    ...rowMetadataOf(pod),
    pool: metadata.labels?.[poolLabel] ?? '',
    phase: phaseOf(pod),
    isReady: isConditionTrue(status?.conditions, 'Ready'),
    restarts: container.restartCount ?? 0,
    ...defined({ container: metadata.annotations?.[defaultContainerAnnotation] }),
    ...defined({ node: spec?.nodeName, stopDeadline: stopDeadlineOf(pod), why: rowSentenceOf(whyOf(pod, container)) }),
  };
}

/** Kubernetes has no phase for a pod that is being deleted. */
function phaseOf({ metadata, status }: WorkerPod): string {
  return metadata.deletionTimestamp === undefined ? (status?.phase ?? 'Unknown') : 'Stopping';
}

function whyOf({ status }: WorkerPod, container: Container): string | undefined {
  return (
    falseConditionMessage(status?.conditions, ['PodScheduled']) ??
    describeContainerProblem(container) ??
    formatReason(status ?? {})
  );
}

function describeContainerProblem({ state, lastState }: Container): string | undefined {
  const waiting = state?.waiting;
  const ended = state?.terminated ?? lastState?.terminated;
  // A container in CrashLoopBackOff reports only that it is waiting. Its last termination is more informative.
  if (waiting !== undefined && waiting.reason !== 'CrashLoopBackOff') return formatReason(waiting);
  return ended === undefined ? undefined : describeTermination(ended);
}

function describeTermination({ exitCode, reason, message = '' }: Termination): string {
  // The pool's status has the text of a startup error, without credentials and only if `showResults` allows it.
  const shown = message.startsWith(startupFailedPrefix)
    ? startupFailedPrefix + withoutUserText(message.slice(startupFailedPrefix.length))
    : message;
  const code = `its last container ended with exit code ${exitCode}`;
  return [reason === undefined ? code : `${code} (${reason})`, shown.trim()].filter(Boolean).join(': ');
}

function formatReason({ reason = '', message = '' }: ReasonAndMessage): string | undefined {
  return [reason, message].filter((text) => text !== '').join(': ') || undefined;
}
