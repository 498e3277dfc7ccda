// The schemas with which a WorkerPool reports failing tasks: `status.releaseHealth` compares its release with earlier
// ones, and `status.recentFailures` covers failures of any cause. `spec.undoFailingRelease` acts on the first.
import { z } from 'zod';
import { count, timestamp } from '../scalar-schemas.ts';

export const failureLimits = { tasks: 10, releases: 10, sources: 20, characters: 200, imageCharacters: 512 } as const;

/** The name shown for a task that kills its workers before they can report it. */
export const unknownTask = '(unknown task)';

const shortText = () => z.string().max(failureLimits.characters);

export const undoFailingReleaseSchema = z
  .boolean()
  .exactOptional()
  .describe(
    'If true, a release that fails tasks which worked before is stopped, and the last pod template on which they worked is restored ' +
      'until the template changes again or the Deployment is restarted. If the previous release fails those tasks ' +
      'too, the rollout is resumed. Unless ejection is disabled, a pod whose first five attempts of a task fail waits ' +
      '15 seconds for the verdict. Changing this field replaces the pods. The default is false, because old code may not fit a migrated database.',
  );

const counts = {
  failed: count().describe('How many attempts failed, ran out of memory, or were retried because code is missing.'),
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
  isNetworkError: z
    .boolean()
    .exactOptional()
    .describe('True if the code or the cause of an error points to the network.'),
  pool: z.string().max(253).exactOptional().describe('The pool in which it fails, if that is another with this image.'),
});

const atomic = { 'x-kubernetes-list-type': 'atomic' };

const pastTaskSchema = z.strictObject({
  name: shortText().describe('The name of the task.'),
  ...counts,
  isFailing: z.boolean().exactOptional().describe('True if it was failing when the pool left the release.'),
});

const pastReleaseSchema = z.strictObject({
  ...release,
  hasWorked: z.boolean().exactOptional().describe('True if a task had succeeded when the pool left the release.'),
  isWithdrawn: z
    .boolean()
    .exactOptional()
    .describe('True if it was left for an older release, so no undo restores it.'),
  sources: z
    .array(shortText())
    .max(failureLimits.sources)
    .meta(atomic)
    .exactOptional()
    .describe('The ConfigMaps and Secrets that its pods read.'),
  tasks: z
    .array(pastTaskSchema)
    .max(2 * failureLimits.tasks)
    .meta(atomic)
    .exactOptional()
    .describe('Its counts of the tasks that have been failing on any release.'),
});

export const releaseHealthSchema = z
  .strictObject({
    ...release,
    workingSince: timestamp().exactOptional().describe('When a task first succeeded on this release.'),
    previous: z
      .strictObject(release)
      .exactOptional()
      .describe('The last release that worked before this one. If tasks fail, the last on which those worked.'),
    history: z
      .array(pastReleaseSchema)
      .max(failureLimits.releases)
      .meta(atomic)
      .exactOptional()
      .describe("The pool's last releases, the newest first."),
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
      .meta(atomic)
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
    restoreFailure: shortText().exactOptional().describe('Why the previous template could not be restored.'),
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
    downSidecar: shortText()
      .exactOptional()
      .describe('A sidecar that was down then, and is not one of neededSidecars.'),
  })
  .describe("Present while nearly all of the pool's last ten tasks have failed, for up to an hour after the last.");

export type ReleaseHealth = z.output<typeof releaseHealthSchema>;
export type PastRelease = z.output<typeof pastReleaseSchema>;
export type FailingTask = z.output<typeof failingTaskSchema>;
/** A failing task, before the release to compare it with is chosen. */
export type FailedTask = Omit<FailingTask, 'before'>;
export type OutcomeCounts = FailingTask['before'];
export type RecentFailures = z.output<typeof recentFailuresSchema>;
