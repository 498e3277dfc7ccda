// Removes from a draft of a WorkerPool's spec whatever the API server would refuse, with a notice for each field. So the
// converter needs no list of Kubernetes' fields, and a new one cannot get lost.
import { workerPoolSpecSchema } from '#core/resources/worker-pool/worker-pool.ts';
import { findRuleViolations } from '../../../check/check-crd-rules.ts';
import { Unusable } from '../../../exit-code.ts';
import { fieldsOf } from '../../../manifest/manifest.ts';
import { decision, remark, type Notice, type WithNotices } from '../notices.ts';
import type { Fields } from './workload.ts';

interface Problem {
  readonly path: readonly string[];
  readonly why: string;
}

const reasons: readonly (readonly [RegExp, string])[] = [
  [
    /^(host(Network|PID|IPC|Port)|privileged|capabilities|allowPrivilegeEscalation|runAsNonRoot)$/,
    'pools keep to Pod Security "restricted", and drop all capabilities',
  ],
  [/^lifecycle$/, 'a pool runs no hooks. It drains its worker itself, and then stops the sidecars'],
  [/^resourceFieldRef$/, 'a pool has no such field, so write the value itself'],
];

/** Returns the spec without the schema's defaults. Throws `Unusable` if no removal makes it valid. */
export function fitToSchema(draft: Fields): WithNotices<Fields> {
  // The API server adds apiVersion to each fieldRef.
  const spec = JSON.parse(JSON.stringify(draft), (key, value: unknown) =>
    key === 'apiVersion' && value === 'v1' ? undefined : value,
  ) as Fields;
  const notices: Notice[] = [];
  for (let problem = findProblem(spec); problem !== undefined; problem = findProblem(spec)) {
    const path = [...problem.path];
    // An object cannot stay without a required field.
    while (valueAt(spec, path) === undefined) path.pop();
    // A variable would become empty.
    if (path.at(-1) === 'valueFrom') path.pop();
    if (path.length === 0)
      throw new Unusable(
        `the worker cannot become a WorkerPool: ${['spec', ...problem.path].join('.')}: ${problem.why}`,
      );
    const notice = isHarmless(path, valueAt(spec, path)) ? remark : decision;
    notices.push(...notice(`${pathText(spec, path)} is not carried over: ${problem.why}.`));
    const key = String(path.at(-1));
    const parent = valueAt(spec, path.slice(0, -1));
    if (Array.isArray(parent)) parent.splice(Number(key), 1);
    else Reflect.deleteProperty(parent as object, key);
  }
  return { value: spec, notices };
}

/** Whether a pool works without this field: a hook that only stops the worker, or a right that the pod merely allows. */
function isHarmless(path: readonly string[], value: unknown): boolean {
  if (path.at(-1) === 'lifecycle') return !('postStart' in fieldsOf(value));
  if (path.at(-1) === 'capabilities') return !('add' in fieldsOf(value));
  return ['allowPrivilegeEscalation', 'runAsNonRoot'].includes(String(path.at(-1)));
}

function findProblem(spec: Fields): Problem | undefined {
  const { data, error } = workerPoolSpecSchema.safeParse(spec);
  const issue = error?.issues[0];
  if (issue === undefined) {
    const violation = findRuleViolations(workerPoolSpecSchema, data, '').at(-1);
    return violation
      ? { path: violation.path.split(/[.[\]]/).filter(Boolean), why: violation.message }
      : findMountWithoutVolume(spec);
  }
  const path = issue.path.map(String);
  if (issue.code === 'too_big' && issue.origin === 'array')
    return { path: [...path, String(issue.maximum)], why: `a pool takes only ${issue.maximum}` };
  if (issue.code !== 'unrecognized_keys') return { path, why: issue.message };
  const key = String(issue.keys[0]);
  return { path: [...path, key], why: reasons.find(([names]) => names.test(key))?.[1] ?? 'a pool has no such field' };
}

function findMountWithoutVolume(spec: Fields): Problem | undefined {
  const itemsAt = (path: readonly string[]) => Object.keys(valueAt(spec, path) ?? []).map((at) => [...path, at]);
  const nameAt = (path: readonly string[]) => valueAt(spec, [...path, 'name']);
  const volumes = new Set(itemsAt(['volumes']).map(nameAt));
  const path = [[], ...itemsAt(['sidecars']), ...itemsAt(['initContainers'])]
    .flatMap((container) => itemsAt([...container, 'volumeMounts']))
    .find((mount) => !volumes.has(nameAt(mount)));
  return path && { path, why: 'the pool lacks that volume' };
}

function valueAt(spec: Fields, path: readonly string[]): unknown {
  return path.reduce<unknown>((value, key) => (value as Fields | undefined)?.[key], spec);
}

/** Names the items of lists, because removals change their positions. */
function pathText(spec: Fields, path: readonly string[]): string {
  const steps = path.map((key, at) => {
    const { name } = fieldsOf(valueAt(spec, path.slice(0, at + 1)));
    return /^\d+$/.test(key) ? `[${typeof name === 'string' ? name : key}]` : `.${key}`;
  });
  return steps.join('').slice(1);
}
