// The stage of `decidePoolSize` for a pool whose Deployment another program keeps resizing. Undoing each change would
// stop and start pods without end, so the pool yields, and reports the program.
import type { ScalingVerdict } from './decide-replicas.ts';

/** A field manager counts as a scaler after this many changes. Fewer may be a person's. */
const minManagerChanges = 3;
/** How long a change is remembered after the pool has stopped yielding. */
const rememberMs = 15 * 60_000;
/** How long the pool yields after a change. Only a new attempt shows that a field manager has stopped. */
const yieldMs = { toManager: 10 * 60_000, toAutoscaler: 60 * 60_000 };

export interface ScalerIdentity {
  /** `Manager`: only the name of its field manager is known, which may be empty. */
  readonly kind: 'HorizontalPodAutoscaler' | 'ScaledObject' | 'Manager';
  readonly name: string;
}

export interface ForeignResize extends ScalerIdentity {
  readonly from: number;
  readonly to: number;
}

export interface OtherScaler extends ScalerIdentity {
  readonly changes: number;
  /** Until when the pool yields. While it has too few changes, the time of the last one. */
  readonly untilMs: number;
  /** The counts to which it last raised and lowered the Deployment. */
  readonly floor: number;
  readonly ceiling: number;
  /** A HorizontalPodAutoscaler leaves a Deployment at zero alone, but KEDA does not. */
  readonly raisesFromZero: boolean;
}

export function isYieldingTo(scaler: OtherScaler | undefined, nowMs: number): boolean {
  return scaler !== undefined && nowMs < scaler.untilMs;
}

export function recordResize(known: OtherScaler | undefined, resize: ForeignResize, nowMs: number): OtherScaler {
  const { kind, name } = resize;
  const first = { kind, name, changes: 0, untilMs: nowMs, floor: 0, ceiling: Infinity, raisesFromZero: false };
  if (known === undefined || nowMs > known.untilMs + rememberMs) return withResize(first, resize, nowMs);
  if (known.kind === kind && known.name === name) return withResize(known, resize, nowMs);
  // Programs that take turns would otherwise reset each other's count.
  if ([known, resize].every(isProgram)) return withResize({ ...known, name }, resize, nowMs);
  // A `kubectl scale` must not displace the scaler.
  return kind === 'Manager' && isYieldingTo(known, nowMs) ? known : withResize(first, resize, nowMs);
}

/** A `kubectl scale` to zero has no manager. */
function isProgram({ kind, name }: ScalerIdentity): boolean {
  return kind === 'Manager' && name !== '' && !name.startsWith('kubectl');
}

function withResize(known: OtherScaler, { kind, from, to }: ForeignResize, nowMs: number): OtherScaler {
  const changes = known.changes + 1;
  const toManagerMs = changes < minManagerChanges ? 0 : yieldMs.toManager;
  return {
    ...known,
    changes,
    untilMs: nowMs + (kind === 'Manager' ? toManagerMs : yieldMs.toAutoscaler),
    floor: to > from ? to : Math.min(known.floor, to),
    ceiling: to < from ? to : Math.max(known.ceiling, to),
    raisesFromZero: known.raisesFromZero || from === 0,
  };
}

/** The most pods that a pool has while it yields. Work always gets one. */
export function ceilingOf(scaler: OtherScaler | undefined): number {
  return Math.max(1, scaler?.ceiling ?? Infinity);
}

/** Keeps the pods that the scaler would add again, and omits those that it would remove. */
export function yieldToScaler(
  verdict: ScalingVerdict,
  scaler: OtherScaler | undefined,
  current: number,
): ScalingVerdict {
  if (scaler === undefined || verdict.reason === 'Paused') return verdict;
  const floor = verdict.replicas > 0 || scaler.raisesFromZero ? Math.min(scaler.floor, current) : 0;
  const replicas = Math.max(floor, Math.min(verdict.replicas, ceilingOf(scaler)));
  return replicas === verdict.replicas ? verdict : { ...verdict, replicas, reason: 'OtherScaler' };
}
