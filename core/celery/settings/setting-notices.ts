// Informational messages about an app's Celery settings, for a pool's condition and for `kubectl arpeggio init`. The
// launcher reports the names of the settings (`python/arpeggio_launcher/settings/named_settings.py`), but never
// their values, which may contain passwords.
import { celeryReleases } from '../launcher-protocol.ts';
import { replacedBy } from './app-settings.ts';

const messages = {
  CeleryUntested: (releases) =>
    `Celery ${releases.join(', ')} is newer than ${celeryReleases.newest}, the last release with which pools ` +
    `are tested: test your tasks, upgrade Arpeggio, or install Celery ${celeryReleases.newest}`,
  SignaturesDiffer: (functions) =>
    `Arpeggio patches ${functions.join(', ')}, whose parameters in this image differ from the tested releases: ` +
    'test your tasks, upgrade Arpeggio, or install an earlier release of that package',
  RoutesDiffer: (routes) =>
    `the app routes ${routes.slice(0, 5).join(', ')}${routes.length > 5 ? ` and ${routes.length - 5} more` : ''}, ` +
    'but the TaskQueues do not, so a Workflow step without a queue goes elsewhere: add each task to spec.routes ' +
    'of its TaskQueue',
  TimeLimitsIgnored: (tasks) =>
    `the time limits of ${tasks.join(', ')} have no effect, because the pool asyncio runs tasks that are not ` +
    'async def in threads: define them with async def, or route them to a pool with prefork',
  CallsRunAlone: (tasks) =>
    `the calls of ${tasks.join(', ')} run alone and not in batches, because the class has its own __call__, ` +
    "on_failure or after_return, which expects one call: if that __call__ only sets up a context, as Flask's does, " +
    'set batch_through_call=True on the task; if a failed run leaves nothing for those hooks to roll back, set ' +
    'batch_cleans_up=True',
  SpeedupsSkipped: (names) =>
    `the image has no ${names.join(', ')}, so its workers run correctly but without a speedup that needs it: ` +
    'upgrade Arpeggio, or install an earlier release of that package',
  PoolTypeDiffers: (types) =>
    `the app's worker_pool overrides spec.celery.pool, as in Celery, so the workers run ${types.join(', ')}: ` +
    'set spec.celery.pool to that value, or remove worker_pool from the app',
  SilentAtZero: (names) =>
    `with the app's ${names.join(' and ')}, the operator cannot read remote control commands, so the pool does not ` +
    `answer ping or inspect while it has no pod${names.includes('control_exchange') ? ', and misses revokes and other commands' : ''}: ` +
    'if the app relies on that, set autoscaling.minReplicas: 1',
  SettingsDormant: (names) =>
    `without task_acks_late in the app, ${names.join(', ')} will have no effect, as on a plain Celery worker: a ` +
    'task that times out or loses its process is not run again, although the pool does requeue the tasks of a pod ' +
    'that dies; to have such a task run again, set task_acks_late = True',
  SettingsUnknown: (names) =>
    `the app sets ${names.join(', ')}, which Arpeggio does not recognize and leaves unchanged: if these are ` +
    'meant as Celery settings, check the spelling',
  SettingsReplaced: (names) => `the pool replaces settings of the app: ${replacements(names)}`,
} as const satisfies Record<string, (names: readonly string[]) => string>;

export type Notice = keyof typeof messages;

/** `found` lists the reported names by reason. The most important notice comes first. */
export function noticesOf(
  found: Readonly<Record<string, readonly string[]>>,
): readonly { readonly reason: Notice; readonly sentence: string }[] {
  return (Object.keys(messages) as Notice[]).flatMap((reason) => {
    const names = found[reason] ?? [];
    return names.length === 0 ? [] : [{ reason, sentence: messages[reason](names) }];
  });
}

/** A newer launcher may name a setting that this table lacks. */
function replacements(names: readonly string[]): string {
  const groups = Map.groupBy(names, (name) => replacedBy.get(name) ?? 'its own value');
  return [...groups].map(([by, group]) => `${group.join(' and ')} with ${by}`).join(', ');
}
