// Makes the operator use the newer of two time zone databases: Node's built-in one, and one that an administrator
// mounted. Schedules depend on it.
import { spawnSync } from 'node:child_process';

/**
 * The tzdata version in use, such as `2026c`: that of the file in `ICU_TIMEZONE_FILES_DIR`, or else Node's own. Empty
 * if the file is corrupt.
 */
export const timeZoneDataVersion: string = process.versions['tz'] ?? '';

/**
 * Node uses the mounted data even if its own is newer, and knows no zone at all if the file is corrupt. It has loaded
 * the data before our first line runs, so in those cases the program re-executes itself without it.
 */
export function useNewestTimeZoneData(warn: (text: string) => void): void {
  const { ICU_TIMEZONE_FILES_DIR: folder = '', ...env } = process.env;
  if (folder === '') return;
  const probe = spawnSync(process.execPath, ['-p', 'process.versions.tz'], { env: {}, encoding: 'utf8' });
  const builtIn = probe.status === 0 ? probe.stdout.trim() : '';
  if (timeZoneDataVersion > builtIn) return;
  const what = timeZoneDataVersion === '' ? 'cannot be read' : `is missing or not newer (${timeZoneDataVersion})`;
  warn(
    `the operator uses its built-in time zone database (${builtIn}), because ${folder}/zoneinfo64.res ${what}: ` +
      `supply a newer one, or remove timeZones.configMap from the chart's values`,
  );
  process.execve?.(process.execPath, [process.execPath, ...process.execArgv, ...process.argv.slice(1)], env);
}
