// Says which parts of a job are not known, as far as the job's own records show that.
import { numberText } from '#core/queues/contents/waiting/waiting-messages.ts';
import { formatTimeToSecond } from '../show/record-warnings.ts';
import { leavesOf } from './canvas-links.ts';
import { parentIdOf, type JobStep, type JobSteps } from './job-steps.ts';
import type { StepVerdict } from './step-states.ts';

/** Returns a sentence for each. `trimmedUntilMs`: the task history has dropped attempts that ended before this time. */
export function jobGapsOf(
  steps: JobSteps,
  verdicts: ReadonlyMap<JobStep, StepVerdict>,
  trimmedUntilMs: number,
): readonly string[] {
  const unrecorded = unrecordedCountOf(steps, verdicts);
  const isOld = ({ records }: JobStep): boolean => records.some(({ beganAtMs }) => beganAtMs <= trimmedUntilMs);
  const isCut = trimmedUntilMs > 0 && (unrecorded > 0 || steps.all.some(isOld));
  const unread = steps.all.find(({ records }) => records.length > 0 && records.every(({ isUnread }) => isUnread));
  const unlisted = steps.all.reduce((most, step) => Math.max(most, unlistedCountAfter(step)), 0);
  const reused = steps.all.find(followsSeveralCalls);
  return [
    isCut &&
      'the job may be cut short: the task history has dropped attempts that ended before ' +
        formatTimeToSecond(trimmedUntilMs + 999),
    unrecorded > 0 &&
      `no attempt is recorded for at least ${numberText(unrecorded)} of its tasks, which may ` +
        `${isCut ? 'be among those, or ' : ''}be with workers outside the pools or not have started yet`,
    unread !== undefined &&
      `the steps after ${unread.task} ${unread.id} are unknown until a worker reads its message, which is not JSON ` +
        'or is very long',
    unlisted > 0 &&
      `at least ${numberText(unlisted)} further steps are not listed, because they have not been sent yet`,
    steps.isTruncated && 'the job is too large to be shown whole, so steps that have not been sent are missing',
    reused !== undefined && `several calls have used the id ${reused.id}, and are shown as one job`,
  ].filter((gap) => gap !== false);
}

/** A lower bound on the tasks that were sent and have no record: senders, earlier steps and members of groups. */
function unrecordedCountOf(steps: JobSteps, verdicts: ReadonlyMap<JobStep, StepVerdict>): number {
  const senders = steps.all.flatMap((step) => [parentIdOf(step) ?? [], step.records[0]?.canvas?.rootId ?? []].flat());
  const passed = steps.all.filter((step) => step.records.length === 0 && verdicts.get(step)?.state === 'Succeeded');
  const missing = new Set([...senders.filter((id) => steps.withId(id).length === 0), ...passed.map(({ id }) => id)]);
  return steps.canvases.reduce((sum, canvas) => {
    const size = canvas.steps.reduce((most, { records }) => Math.max(most, (records[0]?.groupIndex ?? -1) + 1), 0);
    // The end of a replacement has the index of the task that it replaces.
    return sum + (canvas.isReplacement ? 0 : Math.max(0, size - canvas.steps.length));
  }, missing.size);
}

/** How many signatures the outline of this step leaves out, unless a later step has replaced it by its own. */
function unlistedCountAfter({ records, after }: JobStep): number {
  if (records.length === 0 || [...after].some((later) => later.records.length > 0)) return 0;
  return leavesOf(records.at(-1)?.canvas?.next).reduce<number>(
    (sum, leaf) => sum + (typeof leaf === 'number' ? leaf : 0),
    0,
  );
}

/** Only the members of a group have a common successor, unless a client has given the same id to several canvases. */
function followsSeveralCalls({ before }: JobStep): boolean {
  const roots = [...before].flatMap((step) => {
    const [first] = step.records;
    if (first === undefined || first.canvas?.groups?.[0] !== undefined) return [];
    return first.canvas?.rootId ?? parentIdOf(step) ?? step.id;
  });
  return new Set(roots).size > 1;
}
