// Updates the memory of the adaptive policy after a decision: its state, and `status.adaptive`, from which a new
// operator restores that state.
import { defined } from '#core/base/defined.ts';
import type { ScalingVerdict } from '../decide-replicas.ts';
import type { SizeFacts } from '../size-facts.ts';
import type { AdaptiveMemory } from './adaptive-state.ts';
import { encodeCheckpoint } from './checkpoint.ts';
import { findObstacle, formatSeconds } from './explain-adaptive.ts';
import type { AdaptivePlan } from './plan-adaptive.ts';
import { busyShare, p95WaitMs } from './recent-results.ts';

interface NextMemory {
  /** Undefined unless the pool has the adaptive policy. */
  readonly memory: AdaptiveMemory | undefined;
  /** When the plan changes or the status is due. The status of an idle pool never is. */
  readonly recheckAtMs: number;
}

/** How often the figures and the checkpoint are written, unless the pool's size or its p95 wait changes. */
const refreshIntervalMs = 30_000;

export function nextAdaptiveMemory(
  { adaptive, isPaused, status }: SizeFacts,
  known: AdaptiveMemory | undefined,
  plan: AdaptivePlan | undefined,
  verdict: ScalingVerdict,
): NextMemory {
  if (adaptive === undefined) return { memory: undefined, recheckAtMs: Infinity };
  const before = known ?? { status: status?.adaptive };
  if (plan !== undefined) return withPlan(before, plan, verdict);
  return { memory: isPaused ? withoutState(before) : before, recheckAtMs: Infinity };
}

/** A paused pool is not measured. It later continues from the checkpoint. */
function withoutState(before: AdaptiveMemory): AdaptiveMemory {
  if (before.status === undefined) return before;
  const { obstacle: _, ...status } = before.status;
  return { ...before, state: undefined, status };
}

function withPlan(before: AdaptiveMemory, plan: AdaptivePlan, verdict: ScalingVerdict): NextMemory {
  const { state, sample, recheckAtMs } = plan;
  const { shown } = before;
  const { atMs, activeAtMs, results } = state.measured;
  const p95Ms = p95WaitMs(results);
  const busy = busyShare(results);
  const obstacle = findObstacle(state, sample, verdict);
  const key = [sample.waitMs, obstacle, verdict.replicas, state.reserve.pods, p95Ms].join();
  if (shown?.key === key) {
    const dueAtMs = activeAtMs > shown.atMs ? shown.atMs + refreshIntervalMs : Infinity;
    if (atMs < dueAtMs) return { memory: { ...before, state }, recheckAtMs: Math.min(recheckAtMs, dueAtMs) };
  }
  const status = {
    targetWait: `${sample.waitMs / 1_000}s`,
    ...defined({
      p95Wait: p95Ms === undefined ? undefined : formatSeconds(p95Ms),
      busyPercent: busy === undefined ? undefined : Math.round(busy * 100),
      obstacle,
    }),
    measurements: encodeCheckpoint(state),
  };
  return { memory: { state, status, shown: { atMs, key } }, recheckAtMs };
}
