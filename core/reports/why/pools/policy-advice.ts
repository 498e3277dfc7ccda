// Finds the settings that satisfy a pod policy, from the words of its refusal. Policies word their own messages, but
// those of Kyverno and Gatekeeper name the field or the rule.

interface PolicyRemedy {
  readonly words: RegExp;
  /** What to set in a WorkerPool. */
  readonly field: string;
}

const inOthers = '(also in spec.sidecars and spec.celery.beat)';

const remedies: readonly PolicyRemedy[] = [
  {
    words: /read.?only|ro-rootfs/i,
    field: 'spec.securityContext.readOnlyRootFilesystem: true',
  },
  { words: /runAsGroup|\b(group|gid)s?\b/i, field: 'spec.securityContext.runAsGroup' },
  { words: /fsGroup/i, field: 'spec.securityContext.fsGroup' },
  { words: /supplemental.?Groups/i, field: 'spec.supplementalGroups' },
  { words: /runAsUser|\buid\b/i, field: 'spec.runAsUser' },
  { words: /process[ -]?namespace/i, field: 'spec.shareProcessNamespace: false' },
  { words: /liveness|\bprobes\b/i, field: `spec.livenessProbe ${inOthers}` },
  { words: /readiness|\bprobes\b/i, field: `spec.readinessProbe ${inOthers}` },
  { words: /\blabels?\b/i, field: "spec.podLabels (with the chart's allowedPodLabels)" },
  { words: /\bannotations?\b/i, field: "spec.podAnnotations (with the chart's allowedPodAnnotations)" },
  { words: /\b(limits?|requests|cpu|memory)\b/i, field: `spec.resources ${inOthers}` },
  { words: /seccomp/i, field: 'spec.securityContext.seccompProfile' },
  { words: /apparmor/i, field: 'spec.securityContext.appArmorProfile' },
  { words: /auto.?mount/i, field: 'spec.automountServiceAccountToken: false' },
  { words: /pull.?policy/i, field: 'spec.imagePullPolicy' },
  { words: /priority.?class/i, field: 'spec.priorityClassName' },
];

export function policyFieldsIn(refusal: string): readonly string[] {
  const withoutPodName = refusal.replace(/pods "[^"]*"/, '');
  return remedies.filter(({ words }) => words.test(withoutPodName)).map(({ field }) => field);
}

export function adviceForPolicy(refusal: string): string {
  const fields = policyFieldsIn(refusal);
  return fields.length === 0
    ? 'Change the pool to comply with the policy (docs/operate/pools.md#pod-policies), or have the policy changed'
    : `To comply with the policy, set ${fields.join(', and ')}`;
}
