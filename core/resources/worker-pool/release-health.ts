// The schemas with which a WorkerPool reports failing tasks: `status.releaseHealth` compares its release with the one
// before, and `status.recentFailures` covers failures of any cause. `spec.undoFailingRelease` acts on the first.
import { z } from 'zod';
import { count, timestamp } from '../scalar-schemas.ts';

export const failureLimits = { tasks: 10, characters: 200, imageCharacters: 512 } as const;

const shortText = () => z.string().max(failureLimits.characters);

export const undoFailingReleaseSchema = z
  .boolean()
  .exactOptional()
  .describe(
    'If true, a release that fails tasks which worked before is stopped, and the previous pod template is restored ' +
      'until the template changes again or the Deployment is restarted. If the previous release fails those tasks ' +
      'too, the rollout is resumed. Unless ejection is disabled, a pod whose first five attempts of a task fail waits ' +
      '15 seconds for the verdict. Changing this field replaces the pods. The default is false, because old code may not fit a migrated database.',
  );

const counts = {
  failed: count().describe('How many attempts failed. Those that were retried or lost do not count.'),
  total: count().describe('How many attempts succeeded or failed.'),
};

const release = {
  release: z.string().max(64).describe('The id of the release, as in status.template.hash.'),
  image: z.string().max(failureLimits.imageCharacters).describe('The image of its workers.'),
};

const failingTaskSchema = z.strictObject({
  name: shortText().describe('The name of the task.'),
  errorType: shortText().describe('The class of its error.'),
  ...counts,
  lastFailedAt: timestamp().describe('When it last failed.'),
  before: z.strictObject(counts).describe('Its record before the release.'),
  restored: z
    .strictObject({ ...counts, errorType: shortText().exactOptional().describe('The class of the latest error.') })
    .exactOptional()
    .describe('Its first attempts on the previous release after that was restored.'),
  isConclusive: z
    .boolean()
    .exactOptional()
    .describe(
      'True if code is missing, older pods completed the task between its failures, or a second try failed alike.',
    ),
});

export const releaseHealthSchema = z
  .strictObject({
    ...release,
    workingSince: timestamp().exactOptional().describe('When a task first succeeded on this release.'),
    previous: z.strictObject(release).exactOptional().describe('The last release that worked before this one.'),
    verdict: z
      .enum(['Failing', 'Undone', 'Resumed'])
      .exactOptional()
      .describe(
        'Failing: the release fails tasks that worked before. Undone: the previous one was restored for that ' +
          'reason. Resumed: it was undone, and has been rolled out again within the last hour.',
      ),
    since: timestamp().exactOptional().describe('When the verdict was reached.'),
    tasks: z
      .array(failingTaskSchema)
      .max(failureLimits.tasks)
      .meta({ 'x-kubernetes-list-type': 'atomic' })
      .exactOptional()
      .describe('The tasks that fail since the release, those with the most failures first.'),
    resumedFor: z
      .enum(['BothFail', 'SecondTry', 'Recovered', 'CannotRestore'])
      .exactOptional()
      .describe(
        'Why the release was last rolled out again. BothFail: the previous release failed too. SecondTry: a short ' +
          'outage could explain the failures. Recovered: its last pods completed the tasks. CannotRestore: the ' +
          'previous template is gone, is refused or cannot start, or the Deployment is paused.',
      ),
    secondTryAt: timestamp()
      .exactOptional()
      .describe('When a release that is undone is rolled out again, unless its failures are conclusive.'),
    undoCount: count().exactOptional().describe('How often the release has been undone.'),
    restartedAt: shortText().exactOptional().describe("The Deployment's last restart before the release was undone."),
  })
  .describe('How the tasks of the current release end, compared with the release before it.');

export const recentFailuresSchema = z
  .strictObject({
    ...counts,
    task: shortText().describe('The task that failed last.'),
    errorType: shortText().describe('The class of its error.'),
    lastFailedAt: timestamp().describe('When it failed.'),
  })
  .describe("Present while nearly all of the pool's last ten tasks have failed, for up to an hour after the last.");

export type ReleaseHealth = z.output<typeof releaseHealthSchema>;
export type FailingTask = z.output<typeof failingTaskSchema>;
export type OutcomeCounts = FailingTask['before'];
export type RecentFailures = z.output<typeof recentFailuresSchema>;
