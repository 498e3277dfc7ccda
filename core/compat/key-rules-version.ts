// The versions of the key rules (a TaskQueue's `perKey` and `unique` as stored in Redis), which say which of those
// options a worker supports. Workers report their version in their lease.
import type { KeyRules } from '../traffic/key-rules.ts';

export const keyRulesVersions = {
  /** Workers from before 0.4.0 take nothing from a queue with key rules. */
  none: 0,
  /** Workers of 0.4.0 merge calls whose headers differ, and take nothing from a queue with later options. */
  first: 1,
  current: 2,
} as const;

/** Returns the lowest version that a worker needs to take tasks from a queue with these rules. */
export function requiredKeyRulesVersion(rules: KeyRules | undefined): number {
  if (rules === undefined) return keyRulesVersions.none;
  return needsCurrentWorkers(rules) ? keyRulesVersions.current : keyRulesVersions.first;
}

/** Whether workers of 0.4.0 would violate these rules. To them, such a queue looks paused. */
export function needsCurrentWorkers(rules: KeyRules): boolean {
  const fields = [rules.fallbackKeys, rules.strictOrder];
  const uniqueFields = Object.values(rules.unique).flatMap((rule) => [rule.fallbackKeys, rule.includeScheduled]);
  return [...fields, ...uniqueFields].some((field) => field !== undefined);
}
