import type { ResourceKind } from '#core/resources/api-group.ts';
import { runTroubles } from './run-troubles.ts';
import { poolTroubles } from './why-pool.ts';
import { queueTroubles } from './why-queue.ts';
import { scheduleTroubles, type ScheduleSeen } from './why-schedule.ts';
import { templateTroubles, type TemplateSeen } from './why-template.ts';
import type { CauseName, Identity, Surroundings, Trouble } from './why.ts';

/** The objects of one namespace. A list is absent if it could not be read. */
export interface NamespaceSeen extends Surroundings {
  readonly schedules?: readonly ScheduleSeen[] | undefined;
  readonly templates?: readonly TemplateSeen[] | undefined;
}

export interface Subject {
  readonly kind: ResourceKind;
  readonly name: string;
}

/** One cause: the object at which it is best mended, and the others that suffer from it. */
export interface Finding extends Trouble, Subject {
  readonly sufferers: readonly Subject[];
}

type Judge = (seen: NamespaceSeen) => readonly (Trouble & Pick<Subject, 'name'>)[];

function judge<T extends { readonly metadata: Identity }>(
  listOf: (seen: NamespaceSeen) => readonly T[] | undefined,
  troublesOf: (object: T, around: Surroundings) => readonly Trouble[],
): Judge {
  return (seen) =>
    (listOf(seen) ?? [])
      .filter(({ metadata }) => metadata.deletionTimestamp === undefined)
      .flatMap((object) => troublesOf(object, seen).map((trouble) => ({ ...trouble, name: object.metadata.name })));
}

/** Those for which others wait stand first. */
const judges: Readonly<Record<ResourceKind, Judge>> = {
  WorkerPool: judge(({ pools }) => pools, poolTroubles),
  TaskQueue: judge(({ queues }) => queues, queueTroubles),
  WorkflowTemplate: judge(({ templates }) => templates, templateTroubles),
  CronWorkflow: judge(({ schedules }) => schedules, scheduleTroubles),
  Workflow: judge(({ runs }) => runs, runTroubles),
};

/** The one judgement of a namespace, for `doctor`, the dashboard and the alerts. It has one finding for each cause. */
export function findTroubles(seen: NamespaceSeen): readonly Finding[] {
  const all = Object.entries(judges).flatMap(([kind, of]) =>
    of(seen).map((trouble) => ({ ...trouble, kind: kind as ResourceKind })),
  );
  return [...Map.groupBy(all, ({ root }) => root).values()].flatMap((same): Finding[] => {
    // A TaskQueue knows more of its connection than a pool does, and most of all if Redis is full.
    const ofQueue = (cause: CauseName) => same.find(({ kind, why }) => kind === 'TaskQueue' && why.cause === cause);
    const first = ofQueue('RedisFull') ?? ofQueue('ConnectionNotReady') ?? same[0];
    if (first === undefined) return [];
    const subjects = new Map(same.map(({ kind, name }) => [`${kind}/${name}`, { kind, name }]));
    subjects.delete(`${first.kind}/${first.name}`);
    // To stop a pool is no trouble while nothing waits for it.
    if (first.kind === 'WorkerPool' && first.level === 'Chosen' && subjects.size === 0) return [];
    return [{ ...first, sufferers: [...subjects.values()] }];
  });
}
