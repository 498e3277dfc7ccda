// Converts a worker pod to the compact row that the dashboard's server streams to browsers, including why the pod is
// not running or how its container last ended.
import { defined } from '#core/base/defined.ts';
import { poolLabel } from '#core/resources/worker-labels.ts';
import type { KubeObject } from '#io/kube/object.ts';
import type { WorkerRow } from '../../messages.ts';
import { isTrue, namedAs, sentenceOf, troubleOf } from './row-of.ts';

interface Said {
  readonly reason?: string;
  readonly message?: string;
}

interface Ended extends Said {
  readonly exitCode: number;
}

interface Container {
  readonly name: string;
  readonly restartCount?: number;
  readonly state?: { readonly waiting?: Said; readonly terminated?: Ended };
  readonly lastState?: { readonly terminated?: Ended };
}

/** The fields of a pod that its row shows. */
export interface WorkerPod extends KubeObject {
  readonly spec?: { readonly nodeName?: string };
  readonly status?: Said & {
    readonly phase?: string;
    readonly conditions?: readonly { readonly type: string; readonly status: string; readonly message?: string }[];
    readonly containerStatuses?: readonly Container[];
  };
}

export function workerRow(pod: WorkerPod): WorkerRow {
  const { metadata, spec, status } = pod;
  const container = containerOf(pod);
  return {
    ...namedAs(pod),
    pool: metadata.labels?.[poolLabel] ?? '',
    phase: phaseOf(pod),
    isReady: isTrue(status?.conditions, 'Ready'),
    restarts: container.restartCount ?? 0,
    ...defined({ node: spec?.nodeName, why: sentenceOf(whyOf(pod, container)) }),
  };
}

/** Kubernetes has no phase for a pod that is being deleted. */
function phaseOf({ metadata, status }: WorkerPod): string {
  return metadata.deletionTimestamp === undefined ? (status?.phase ?? 'Unknown') : 'Stopping';
}

/** Finds the worker container by name, because an injected sidecar may come first in the list. */
function containerOf({ status }: WorkerPod): Container {
  const all = status?.containerStatuses ?? [];
  return all.find(({ name }) => name === 'worker') ?? all[0] ?? { name: '' };
}

function whyOf({ status }: WorkerPod, container: Container): string | undefined {
  return troubleOf(status?.conditions, ['PodScheduled']) ?? troubleIn(container) ?? said(status ?? {});
}

function troubleIn({ state, lastState }: Container): string | undefined {
  const waiting = state?.waiting;
  const ended = state?.terminated ?? lastState?.terminated;
  // A container in CrashLoopBackOff reports only that it is waiting. Its last termination is more informative.
  if (waiting !== undefined && waiting.reason !== 'CrashLoopBackOff') return said(waiting);
  return ended === undefined ? undefined : endText(ended);
}

function endText({ exitCode, reason, message }: Ended): string {
  const code = `its last container ended with exit code ${exitCode}`;
  return [reason === undefined ? code : `${code} (${reason})`, message?.trim()].filter(Boolean).join(': ');
}

function said({ reason = '', message = '' }: Said): string | undefined {
  return [reason, message].filter((text) => text !== '').join(': ') || undefined;
}
