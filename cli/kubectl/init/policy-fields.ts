// Finds the pod fields that answer a refusal by a quota or a policy. `init` tries its pod again with them, and writes
// them into the pool, whose pods would be refused too.
import { defined } from '#core/base/defined.ts';
import { policyFieldsIn } from '#core/reports/why/pools/policy-advice.ts';
import type { PodFields } from './init-options.ts';
import { decision, type Notice } from './notices.ts';

type Admitted = { readonly policyFields?: Partial<PodFields> };

const defaultResources = { requests: { cpu: '100m', memory: '256Mi' }, limits: { cpu: '1', memory: '2Gi' } };

/** For a policy that requires a probe. A pool finds hung workers itself. */
export function passingProbe(python: readonly string[] = ['python']): NonNullable<PodFields['readinessProbe']> {
  return { exec: { command: [...python, '-S', '-c', 'pass'] }, periodSeconds: 30, timeoutSeconds: 30 };
}

/** Changes no value that `pod` has. */
export function fieldsForRefusal(refusal: string, pod: PodFields, python: readonly string[]): Partial<PodFields> {
  const named = policyFieldsIn(refusal).join();
  const wanted = <T extends object>(all: T, own: object = {}): Partial<T> =>
    Object.fromEntries(Object.entries(all).filter(([field]) => named.includes(field) && !(field in own))) as Partial<T>;
  const probe = passingProbe(python);
  const security = wanted({ runAsGroup: 1_000, readOnlyRootFilesystem: true }, pod.securityContext);
  return {
    ...wanted(
      { resources: defaultResources, shareProcessNamespace: false, livenessProbe: probe, readinessProbe: probe },
      pod,
    ),
    ...(Object.keys(security).length > 0 && { securityContext: { ...pod.securityContext, ...security } }),
  };
}

export function policyNotices(found: Admitted | undefined): readonly Notice[] {
  const fields = Object.keys(found?.policyFields ?? {}).join(', ');
  return decision(fields !== '' && `a quota or a policy of the namespace requires ${fields}. Review the values.`);
}

/** The policy that requires probes of the workers also requires them of beat. */
export function beatProbesOf(found: Admitted | undefined): object {
  const { livenessProbe, readinessProbe } = found?.policyFields ?? {};
  return defined({ livenessProbe, readinessProbe });
}
