// Informational messages about an app's Celery settings, for a pool's condition and for `kubectl arpeggio init`. The
// launcher reports the names of the settings (`python/arpeggio_launcher/settings/named_settings.py`), but never
// their values, which may contain passwords.
import { celeryReleases } from '../launcher-protocol.ts';
import { replacedBy } from './app-settings.ts';

const messages = {
  CeleryUntested: (releases) =>
    `Celery ${releases.join(', ')} is newer than ${celeryReleases.newest}, the last release with which pools are tested: try your tasks, upgrade Arpeggio, or install Celery ${celeryReleases.newest}`,
  PoolTypeDiffers: (types) =>
    `worker_pool of the app wins over spec.celery.pool, as in Celery, so the workers run ${types.join(', ')}: write that into spec.celery.pool, or take worker_pool out of the app`,
  SettingsDormant: (names) =>
    `the late acknowledgement of the pool would wake ${names.join(', ')}, but a task that times out or loses its process runs once, as on the app's own workers: to let it run again, set task_acks_late = True`,
  SettingsUnknown: (names) =>
    `it is not known what ${names.join(', ')} of the app would do in a pool, which changes none of them: if they are meant for Celery, check the spelling`,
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
  return [...groups].map(([by, group]) => `${group.join(' and ')} by ${by}`).join(', ');
}
