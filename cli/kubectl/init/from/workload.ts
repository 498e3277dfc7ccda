// The parts of an app's Kubernetes objects that `init --from` reads. Unknown fields are kept, so that each can be
// carried over or reported.
import { z } from 'zod';
import { isRawNumber } from '#core/base/json-text.ts';
import { poolLabel } from '#core/resources/worker-pool/worker-labels.ts';
import { Unusable } from '../../../exit-code.ts';
import { fieldsOf } from '../../../manifest/manifest.ts';

const text = z.union([z.string(), z.number(), z.boolean()]).transform(String);
const texts = z.record(z.string(), text).default({});
const fields = z.record(z.string(), z.unknown());
const named = z.looseObject({ name: z.string() });
const keyReference = named.extend({ key: z.string() }).optional();
const list = <T extends z.ZodType>(item: T) => z.array(item).default([]);

const containerSchema = named.extend({
  image: z.string().trim(),
  command: list(text),
  args: list(text),
  workingDir: z.string().optional(),
  env: list(
    named.extend({
      value: text.optional(),
      valueFrom: z.looseObject({ secretKeyRef: keyReference, configMapKeyRef: keyReference }).optional(),
    }),
  ),
  envFrom: list(
    z.looseObject({ prefix: text.optional(), secretRef: named.optional(), configMapRef: named.optional() }),
  ),
  ports: list(z.looseObject({ name: z.string().optional(), containerPort: z.number() })),
  volumeMounts: list(named.extend({ mountPath: z.string() })),
  resources: z.looseObject({ requests: texts, limits: texts }).prefault({}),
  securityContext: fields.default({}),
});

const objectSchema = z.looseObject({
  kind: z.string(),
  metadata: named.extend({ namespace: z.string().optional(), annotations: texts }),
  spec: fields.default({}),
});

const workloadSchema = objectSchema.extend({
  spec: z.looseObject({
    replicas: z.number().default(1),
    volumeClaimTemplates: list(z.looseObject({ metadata: named, spec: fields })),
    template: z.looseObject({
      metadata: z.looseObject({ labels: texts, annotations: texts }).prefault({}),
      spec: z.looseObject({
        containers: z.array(containerSchema).min(1),
        initContainers: list(containerSchema),
        volumes: list(named),
        securityContext: fields.default({}),
      }),
    }),
  }),
});

export type Fields = Record<string, unknown>;
export type SourceObject = z.output<typeof objectSchema>;
export type Workload = z.output<typeof workloadSchema>;
export type Container = z.output<typeof containerSchema>;

const workloadKinds = new Set(['Deployment', 'StatefulSet', 'DaemonSet', 'DeploymentConfig', 'ReplicationController']);

/** Leaves out the documents without a kind or a name, to which nothing can refer. */
export function sourceObjectsOf(values: readonly unknown[]): readonly SourceObject[] {
  return values.flatMap((value) => objectSchema.safeParse(plainValueOf(value)).data ?? []);
}

/** Throws `Unusable`. */
export function workloadsOf(objects: readonly SourceObject[]): readonly Workload[] {
  return objects
    .filter(({ kind, spec }) => workloadKinds.has(kind) || (kind === 'Rollout' && 'template' in spec))
    .map((object) => {
      const { data, error } = workloadSchema.safeParse(object);
      if (data !== undefined) return data;
      const issues = error.issues.map(({ path, message }) => `${z.core.toDotPath(path)}: ${message}`);
      throw new Unusable(`${titleOf(object)} is malformed: ${issues[0]}; correct it, or remove it from the file`);
    });
}

/** The object as kubectl names it, such as `deployment/worker`. */
export function titleOf({ kind, metadata }: SourceObject): string {
  return `${kind.toLowerCase()}/${metadata.name}`;
}

export function isCustomKind({ kind }: Workload): boolean {
  return ['Rollout', 'DeploymentConfig'].includes(kind);
}

/** Selects the pods of a workload, but not those of a pool that has the same labels. */
export function podSelectorOf({ spec }: Workload): string {
  const labels = fieldsOf(fieldsOf(spec['selector'])['matchLabels'] ?? spec.template.metadata.labels);
  return [...Object.entries(labels).map((pair) => pair.join('=')), `!${poolLabel}`].join();
}

/** Whether a label selector matches these labels. */
export function selects({ matchLabels, matchExpressions = [] }: Fields, labels: Fields): boolean {
  const holds = ({ key, operator, values }: Fields): boolean => {
    const label = labels[String(key)];
    const isMatch = values === undefined ? label !== undefined : [values].flat().some((each) => each === label);
    return isMatch === (operator === 'In' || operator === 'Exists');
  };
  return (
    Object.entries(fieldsOf(matchLabels)).every(([key, value]) => labels[key] === value) &&
    [matchExpressions].flat().map(fieldsOf).every(holds)
  );
}

/** Charts leave many fields null, which Kubernetes reads as absent. */
function plainValueOf(value: unknown): unknown {
  if (isRawNumber(value)) return Number(value.rawJSON);
  if (Array.isArray(value)) return value.filter((item) => item !== null).map(plainValueOf);
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value).filter(([, item]) => item !== null);
  return Object.fromEntries(entries.map(([key, item]) => [key, plainValueOf(item)]));
}

/** Removes the fields that say nothing: empty ones, and those that have their value in `defaults`. */
export function withoutDefaults(given: object, defaults: Fields = {}): Fields {
  return Object.fromEntries(
    Object.entries(given).filter(
      ([key, value]) => ![undefined, '{}', '[]', '""', JSON.stringify(defaults[key])].includes(JSON.stringify(value)),
    ),
  );
}
