// The pod template of a Deployment that a WorkerPool follows: its digest, the copy that the pool keeps, and which of its
// containers is the Celery worker.
import type { V1Container, V1PodSpec, V1PodTemplateSpec } from '@kubernetes/client-node';
import { canonicalJson } from '#core/base/json-text.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import { celeryCommandsOf, type CeleryCommand } from '#core/celery/command-line/celery-command.ts';
import type { Deployment } from '../../observed/observed-objects.ts';
import type { Desired } from '../desired.ts';
import { digestOf } from '../digest.ts';

export type Container = Desired<V1Container>;
export type PodSpec = Desired<V1PodSpec>;

export interface WorkloadTemplate {
  /** The name of the Deployment. */
  readonly name: string;
  readonly hash: string;
  readonly metadata: Pick<NonNullable<Desired<V1PodTemplateSpec>['metadata']>, 'labels' | 'annotations'>;
  readonly spec: PodSpec;
}

/**
 * The annotation of a pool's own Deployment with the `WorkloadTemplate` that it was built from. The pool continues with
 * this copy when the user's Deployment is gone.
 */
export const workloadAnnotation = 'arpeggio.dev/workload';

/** The digest of the user's template. With it every change of that template, also a restart, replaces the pods. */
export const templateHashAnnotation = 'arpeggio.dev/workload-template';

export function templateOfWorkload(deployment: Deployment): WorkloadTemplate {
  const { metadata: { labels = {}, annotations = {} } = {}, spec } = { ...deployment.spec?.template };
  const template = { metadata: { labels, annotations }, spec: spec as PodSpec };
  return { name: deployment.metadata.name, hash: hashOf(template), ...template };
}

function hashOf({ metadata, spec }: Pick<WorkloadTemplate, 'metadata' | 'spec'>): string {
  return digestOf(canonicalJson({ metadata, spec }));
}

/** The copy in a pool's own Deployment, if it is of the Deployment with this name and nobody has edited it. */
export function keptTemplateOf(own: Deployment | undefined, name: string): WorkloadTemplate | undefined {
  try {
    const kept = JSON.parse(own?.metadata.annotations?.[workloadAnnotation] ?? '') as WorkloadTemplate;
    return kept.name === name && kept.hash === hashOf(kept) ? kept : undefined;
  } catch {
    return undefined;
  }
}

/** Parsing takes more than linear time, during which the operator serves no other namespace. */
export const maxParsedLength = 8_192;
const maxVariables = 1_024;
const maxValueLength = 1_024;

/**
 * The operator reads no ConfigMap or Secret of the user's, so with `envFrom` any variable may have an unknown value. A
 * container that is too large to parse has no known command.
 */
export function commandsOf(container: Container): readonly CeleryCommand[] {
  const { command = [], args = [], env = [], envFrom = [] } = container;
  const parsed = [command, args, container.livenessProbe, container.readinessProbe, container.startupProbe];
  if (JSON.stringify(parsed).length > maxParsedLength || env.length > maxVariables) return [];
  const imported = envFrom.length === 0 ? [] : ([...command, ...args].join(' ').match(/(?<=\$\{)\w+/g) ?? []);
  return celeryCommandsOf(
    container,
    new Map([
      ...imported.map((name) => [name, { value: undefined }] as const),
      ...env.map(
        ({ name, value = '', valueFrom }) =>
          [name, { value: valueFrom || value.length > maxValueLength ? undefined : value }] as const,
      ),
    ]),
  );
}

export function findWorkerContainer(
  { spec: { containers } }: WorkloadTemplate,
  wanted?: string,
): Result<Container, string> {
  const isWorker = (each: Container): boolean =>
    wanted === undefined
      ? containers.length === 1 || commandsOf(each).some(({ role }) => role === 'worker')
      : each.name === wanted;
  const [worker, ...others] = containers.filter(isWorker);
  if (worker !== undefined && others.length === 0) return ok(worker);
  const problem = wanted === undefined ? 'does not show which container is the worker' : `has no container ${wanted}`;
  return fail(`${problem}: set spec.workloadRef.container to one of ${containers.map(({ name }) => name).join(', ')}`);
}
