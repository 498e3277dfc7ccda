// Looks up a setting in the configuration that a Celery app reports, under its current, Django-prefixed or pre-4.0
// name.
import type { Fields } from '../wire-signature.ts';

/** What `celery inspect conf` shows for a value whose key sounds secret, as `routing_key` does. */
export const hiddenValue = '********';

/**
 * A setting such as `task_routes` under any of its names: with the prefix of a Django project (`CELERY_TASK_ROUTES`), as it
 * is, or as before Celery 4 (`CELERY_ROUTES`). Undefined if none has a value.
 */
export function settingOf(settings: Fields, name: string): unknown {
  return keysOf(settings, name)
    .map((key) => settings[key])
    .find((value) => value !== null && value !== undefined);
}

/** Whether the settings have one of the names, even without a value. */
export function hasSetting(settings: Fields, name: string): boolean {
  return keysOf(settings, name).length > 0;
}

export function textSettingOf(settings: Fields, name: string): string | undefined {
  const value = settingOf(settings, name);
  return typeof value === 'string' && value !== '' ? value : undefined;
}

function keysOf(settings: Fields, name: string): readonly string[] {
  const upper = name.toUpperCase();
  const prefixed = Object.keys(settings).filter((key) => /^[A-Z_]+$/.test(key) && key.endsWith(`_${upper}`));
  const all = [`CELERY_${upper}`, name, upper.replace(/^TASK_/, 'CELERY_'), ...prefixed];
  return all.filter((key) => Object.hasOwn(settings, key));
}
