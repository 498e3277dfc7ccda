// Diagnoses all objects of a namespace, and groups their problems by root cause into findings. `kubectl arpeggio
// doctor`, the dashboard and the alerts all use this diagnosis.
import type { ResourceKind } from '#core/resources/api-group.ts';
import { runTroubles } from './run-troubles.ts';
import { poolTroubles } from '../pools/why-pool.ts';
import { queueTroubles } from '../queues/why-queue.ts';
import { scheduleTroubles, type ObservedSchedule } from '../why-schedule.ts';
import { templateTroubles, type ObservedTemplate } from '../why-template.ts';
import type { CauseName, ObjectIdentity, WhyContext, Trouble } from '../why.ts';

/** The objects of one namespace. A list is absent if it could not be read. */
export interface ObservedNamespace extends WhyContext {
  readonly schedules?: readonly ObservedSchedule[] | undefined;
  readonly templates?: readonly ObservedTemplate[] | undefined;
}

export interface Subject {
  readonly kind: ResourceKind;
  readonly name: string;
}

/** One root cause: the object at which it is best fixed, and the other objects that it affects. */
export interface Finding extends Trouble, Subject {
  readonly sufferers: readonly Subject[];
}

type Diagnoser = (seen: ObservedNamespace) => readonly (Trouble & Pick<Subject, 'name'>)[];

function diagnoserOf<T extends { readonly metadata: ObjectIdentity }>(
  listOf: (seen: ObservedNamespace) => readonly T[] | undefined,
  troublesOf: (object: T, context: WhyContext) => readonly Trouble[],
): Diagnoser {
  return (seen) =>
    (listOf(seen) ?? [])
      .filter(({ metadata }) => metadata.deletionTimestamp === undefined)
      .flatMap((object) => troublesOf(object, seen).map((trouble) => ({ ...trouble, name: object.metadata.name })));
}

/** The kinds on which others depend come first. */
const diagnosers: Readonly<Record<ResourceKind, Diagnoser>> = {
  WorkerPool: diagnoserOf(({ pools }) => pools, poolTroubles),
  TaskQueue: diagnoserOf(({ queues }) => queues, queueTroubles),
  WorkflowTemplate: diagnoserOf(({ templates }) => templates, templateTroubles),
  CronWorkflow: diagnoserOf(({ schedules }) => schedules, scheduleTroubles),
  Workflow: diagnoserOf(({ runs }) => runs, runTroubles),
};

/** Returns one finding for each root cause in a namespace. */
export function findTroubles(seen: ObservedNamespace): readonly Finding[] {
  const all = Object.entries(diagnosers).flatMap(([kind, of]) =>
    of(seen).map((trouble) => ({ ...trouble, kind: kind as ResourceKind })),
  );
  return [...Map.groupBy(all, ({ root }) => root).values()].flatMap((same): Finding[] => {
    // A TaskQueue knows more about its connection than a pool does, especially if Redis is full.
    const ofQueue = (cause: CauseName) => same.find(({ kind, why }) => kind === 'TaskQueue' && why.cause === cause);
    // A task that is only a warning in its own queue may block another queue of its pool.
    const serious = same[0]?.level === 'Warning' ? same.find(({ level }) => level === undefined) : undefined;
    const first = ofQueue('RedisFull') ?? ofQueue('ConnectionNotReady') ?? serious ?? same[0];
    if (first === undefined) return [];
    const subjects = new Map(same.map(({ kind, name }) => [`${kind}/${name}`, { kind, name }]));
    subjects.delete(`${first.kind}/${first.name}`);
    // A deliberately stopped pool is no problem while nothing waits for it.
    if (first.kind === 'WorkerPool' && first.level === 'Chosen' && subjects.size === 0) return [];
    return [{ ...first, sufferers: [...subjects.values()] }];
  });
}
