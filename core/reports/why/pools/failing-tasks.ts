// Part of `kubectl arpeggio why`: says which tasks of a WorkerPool fail since which release, beside their record before
// it, and reports a pool whose recent tasks nearly all fail for any cause.
import { obstacleToUndo, targetOf } from '#core/pools/releases/judge-release.ts';
import type { FailingTask, ReleaseHealth } from '#core/resources/worker-pool/release-health.ts';
import { troubleOf } from '../doctor/root-cause.ts';
import { describeCommand, patchCommand } from '../suggested-commands.ts';
import type { ObjectIdentity, ObservedPool, Trouble } from '../why.ts';

const maxNamedTasks = 3;

/** Names a release by its image, and by its id too if the other release has the same image. */
export function releaseNamesOf({ release, image, previous }: ReleaseHealth): { current: string; previous: string } {
  if (previous?.image !== image) return { current: image, previous: previous?.image ?? '' };
  return { current: `${image} (${release})`, previous: `${image} (${previous.release})` };
}

export function describeRecordBefore({ before: { failed, total } }: FailingTask): string {
  return total === 0 ? 'no record' : `${failed} of ${total}`;
}

export function describeFailingRelease(health: ReleaseHealth): string {
  const { tasks = [] } = health;
  const named = tasks.slice(0, maxNamedTasks).map((task) => {
    const { name, failed, total, errorType } = task;
    return `${name} has failed ${failed} of ${total} times with ${errorType} (before: ${describeRecordBefore(task)})`;
  });
  const more = tasks.length > maxNamedTasks ? ', and further tasks fail too' : '';
  const where = tasks[0]?.pool === undefined ? '' : ` in WorkerPool ${tasks[0].pool}`;
  return `since the release ${releaseNamesOf(health).current}${where}, ${named.join(', ')}${more}`;
}

/** A further sentence on what the release and the previous one read under the same name. Empty if there is nothing. */
function describeSharedSources(health: ReleaseHealth): string {
  const { release, image, previous, history } = health;
  const { sources = [] } = { ...history?.find((each) => each.release === release) };
  const shared = sources.filter((source) => targetOf(health)?.sources?.includes(source));
  if (previous?.image === image && !image.includes('@')) shared.push(`the tag ${image}`);
  if (shared.length === 0) return '';
  return `. Both releases use ${shared.join(' and ')}, whose earlier content an undo cannot restore`;
}

export function describeUndoneRelease(health: ReleaseHealth, { name, namespace }: ObjectIdentity): string {
  const { secondTryAt, tasks } = health;
  const next =
    secondTryAt === undefined ? '' : ` An outage could explain that, so it is tried again at ${secondTryAt}.`;
  return (
    `its release was undone in favour of ${releaseNamesOf(health).previous}: ${describeFailingRelease(health)}` +
    `${describeSharedSources(health)}.${next} ` +
    `Correct the pool, or try again with kubectl rollout restart deployment/${tasks?.[0]?.pool ?? name} -n ${namespace}`
  );
}

const reasonsToResume: Readonly<Record<NonNullable<ReleaseHealth['resumedFor']>, string>> = {
  BothFail: 'the previous release failed the same tasks',
  SecondTry: 'a short outage could explain its failures',
  Recovered: 'its last pods completed the tasks that had failed',
  CannotRestore: 'the previous template could not be restored',
};

export function describeResumedRelease(health: ReleaseHealth): string {
  const reason = reasonsToResume[health.resumedFor ?? 'SecondTry'];
  const shared = describeSharedSources(health);
  const causes =
    shared === ''
      ? ', which points to bad input or an outage'
      : `${shared}. If that is unchanged, suspect bad input or an outage`;
  const detail = health.resumedFor === 'BothFail' ? causes : '';
  return `the release ${releaseNamesOf(health).current} was undone, and then rolled out again because ${reason}${detail}`;
}

export function failingTaskTroubles({ metadata, status = {} }: ObservedPool): readonly Trouble[] {
  const { releaseHealth: health, recentFailures } = status;
  const subject = `WorkerPool ${metadata.name}`;
  const command = `kubectl arpeggio tasks failures -n ${metadata.namespace}`;
  if (health?.verdict === 'Failing') {
    const obstacle = obstacleToUndo(health);
    const advice =
      obstacle === undefined
        ? `. Release a fix, or go back to ${releaseNamesOf(health).previous}; spec.undoFailingRelease: true does that${describeSharedSources(health)}`
        : `. Release a fix; the pool cannot undo the release by itself, because ${obstacle}`;
    const sentence = `${subject} has a failing release: ${describeFailingRelease(health)}${advice}`;
    return [troubleOf({ cause: 'ReleaseFailing', sentence, command })];
  }
  const troubles: Trouble[] = [];
  // After an undo, the recent failures are those of the release until the restored pods have run some tasks.
  if (recentFailures !== undefined && health?.verdict !== 'Undone') {
    const { failed, total, task, errorType, lastFailedAt } = recentFailures;
    const sentence =
      `${failed} of the last ${total} tasks of ${subject} have failed, most recently ${task} with ${errorType} ` +
      `at ${lastFailedAt}`;
    troubles.push({ ...troubleOf({ cause: 'TasksFail', sentence, command }), level: 'Warning' });
  }
  if (health?.verdict === 'Resumed') {
    const sentence = `in ${subject}, ${describeResumedRelease(health)}`;
    const why = { cause: 'ReleaseResumed', sentence, command: describeCommand('workerpools', metadata) } as const;
    troubles.push({ ...troubleOf(why), level: 'Warning' });
  }
  return troubles;
}

/** The operator cannot know that tasks need a sidecar, so it suggests the mark if they fail while one is down. */
export function downSidecarTroubles({ metadata, spec, status }: ObservedPool): readonly Trouble[] {
  const { downSidecar } = { ...status?.recentFailures };
  const { neededSidecars = [] } = spec;
  if (downSidecar === undefined || neededSidecars.includes(downSidecar)) return [];
  const sentence =
    `tasks of WorkerPool ${metadata.name} have failed while its sidecar ${downSidecar} was down. If they need it, ` +
    'add it to spec.neededSidecars, so that a pod takes tasks only while it is ready';
  const command = patchCommand('workerpools', metadata, { neededSidecars: [...neededSidecars, downSidecar] });
  return [{ ...troubleOf({ cause: 'TasksFail', sentence, command }), level: 'Warning' }];
}
