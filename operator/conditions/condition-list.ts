// Merges newly computed conditions into the `status.conditions` of an object, following the Kubernetes conventions for
// `lastTransitionTime` and `observedGeneration`.
import { truncateText } from '#core/base/truncate.ts';
import { plainText } from '#core/base/plain-text.ts';
import { causesField, maxConditionMessageLength, type Condition } from '#core/resources/condition.ts';
import type { CauseReport } from '#core/reports/why/why.ts';

/** A newly computed condition, without `lastTransitionTime` and `observedGeneration`. */
export type Verdict = Pick<Condition, 'type' | 'status' | 'reason'> & CauseReport;

/** When the verdicts were computed, and for which generation of the spec. */
export interface ConditionContext {
  readonly generation: number;
  /** RFC 3339 to the second, as Kubernetes writes it. */
  readonly now: string;
}

/**
 * Returns the conditions with the new verdicts applied. `lastTransitionTime` changes only when the status of a
 * condition changes. Conditions without a new verdict are unchanged.
 */
export function buildConditions(
  known: readonly Condition[] | undefined,
  verdicts: readonly Verdict[],
  { generation, now }: ConditionContext,
): readonly Condition[] {
  const judged = new Set(verdicts.map(({ type }) => type));
  const others = (known ?? []).filter(({ type }) => !judged.has(type));
  const next = verdicts.map(({ causes, ...verdict }) => {
    const before = known?.find(({ type }) => type === verdict.type);
    const lastTransitionTime = before?.status === verdict.status ? before.lastTransitionTime : now;
    // A message may quote a container's termination message, and `kubectl describe` prints it unescaped.
    const message = truncateText(plainText(verdict.message), maxConditionMessageLength);
    return { ...verdict, message, ...causesField(causes), lastTransitionTime, observedGeneration: generation };
  });
  return [...next, ...others];
}

/** Formats a time as Kubernetes does in conditions: RFC 3339, in whole seconds. */
export function formatConditionTime(ms: number): string {
  return new Date(ms).toISOString().replace(/\.\d+Z$/, 'Z');
}
