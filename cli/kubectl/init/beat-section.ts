// Decides the `celery.beat` setting of the WorkerPool that `kubectl arpeggio init` generates, and the YAML comments
// that explain it.
import type { AppDescription } from './app-description.ts';

export interface BeatSection {
  /** The value of `celery.beat`. Absent if the pool gets none. */
  readonly beat?: { readonly scheduler?: string };
  readonly comments: readonly string[];
}

const singleBeatComment =
  'CHOOSE: the app has a beat schedule, so the pool runs Celery beat in an extra pod. Stop your existing ' +
  'celery beat, or each periodic task is sent twice.';
const djangoBeatComment =
  'CHOOSE: the app has django-celery-beat and sets no beat_scheduler. Remove the scheduler field if you ' +
  'currently start beat without -S django.';
const redBeatComment =
  'CHOOSE: the app has a beat schedule, but a pool cannot run RedBeat. Keep running your own beat, or let the ' +
  'pool run beat_schedule with beat: { scheduler: "celery.beat:PersistentScheduler" }.';

/** Returns no `beat` if the app has no periodic schedule, or uses RedBeat, which a pool cannot run. */
export function beatSection({ hasSchedule, beatScheduler, hasDjangoBeat }: AppDescription): BeatSection {
  if (!hasSchedule) return { comments: [] };
  if (beatScheduler?.startsWith('redbeat') === true) return { comments: [redBeatComment] };
  if (hasDjangoBeat && beatScheduler === null)
    return { beat: { scheduler: 'django' }, comments: [singleBeatComment, djangoBeatComment] };
  return { beat: {}, comments: [singleBeatComment] };
}
