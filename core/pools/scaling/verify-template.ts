// Decides whether the pod template of a WorkerPool works, and whether a pool without work needs a pod to find that out
// (`spec.verifyTemplate`). A template that has had a ready pod stays verified, whatever happens to its pods later.
import { defined } from '#core/base/defined.ts';
import type { TemplateFailure } from '#core/resources/worker-pool/template-status.ts';
import type { WorkerPoolSpec } from '#core/resources/worker-pool/worker-pool.ts';

/**
 * How long a pod is kept for a template that has no ready pod. A failing pod stays too: its log is needed, and its
 * cause may pass, as with an image that is still being pushed.
 */
export const verifyTimeoutMs = 600_000;

/** `status.template`, with its time in milliseconds since 1970. */
export interface TemplateRecord {
  readonly hash: string;
  readonly state: 'Unverified' | 'Verified' | 'Failed';
  readonly failure?: TemplateFailure;
  readonly verifyUntilMs?: number;
}

/** What the pods show about the current template. */
export interface TemplateEvidence {
  readonly hasReadyPod: boolean;
  /** Whether a pod reports that it is loading. The timeout then begins again, so that no load is cut short. */
  readonly isLoading?: boolean;
  /** Why a pod cannot start, if that will not resolve by itself. */
  readonly failure?: TemplateFailure | undefined;
  /** What to report if no pod is ready when the time is up. */
  readonly timeoutFailure: TemplateFailure;
}

type Spec = Pick<WorkerPoolSpec, 'verifyTemplate' | 'paused' | 'autoscaling'>;

/** Whether the pool needs one pod even without work. A fixed size, also one of 0, is the user's choice. */
export function needsVerifyingPod(spec: Spec, { state, verifyUntilMs = 0 }: TemplateRecord, nowMs: number): boolean {
  if (spec.verifyTemplate !== true || spec.paused === true || spec.autoscaling === undefined) return false;
  return state === 'Unverified' || (state === 'Failed' && nowMs < verifyUntilMs);
}

/**
 * Returns the record after an observation. `evidence` is `Blocked` while something other than the template keeps pods
 * from working, such as a broken connection. The timeout begins again afterwards.
 */
export function judgeTemplate(
  spec: Spec,
  known: TemplateRecord,
  evidence: TemplateEvidence | 'Blocked',
  nowMs: number,
): TemplateRecord {
  const { hash, state } = known;
  if (evidence === 'Blocked') return state === 'Unverified' ? { hash, state } : known;
  if (state === 'Verified' || evidence.hasReadyPod) return { hash, state: 'Verified' };
  const { verifyUntilMs = Infinity } = known;
  const isExtended = evidence.isLoading === true && state === 'Unverified' && verifyUntilMs <= nowMs;
  return judgeWithoutReadyPod(spec, isExtended ? { hash, state } : known, evidence, nowMs);
}

function judgeWithoutReadyPod(
  spec: Spec,
  known: TemplateRecord,
  evidence: TemplateEvidence,
  nowMs: number,
): TemplateRecord {
  const { verifyUntilMs = nowMs + verifyTimeoutMs } = known;
  const isVerifying = needsVerifyingPod(spec, known, nowMs);
  const isTimeUp = isVerifying && verifyUntilMs <= nowMs;
  const failure = latestFailure(known.failure, evidence.failure) ?? (isTimeUp ? evidence.timeoutFailure : undefined);
  return {
    hash: known.hash,
    state: failure === undefined ? 'Unverified' : 'Failed',
    ...defined({ failure, verifyUntilMs: isVerifying && !isTimeUp ? verifyUntilMs : undefined }),
  };
}

/** Keeps the message while the reason is the same, because it changes with every restart of the pod. */
function latestFailure(known?: TemplateFailure, seen?: TemplateFailure): TemplateFailure | undefined {
  return seen === undefined || seen.reason === known?.reason ? known : seen;
}
