// Generates docs/celery/celery-settings.md, which says what a Celery pool does with each Celery setting and worker
// option, from the tables in `core/celery/settings`.
import { celeryReleases } from '#core/celery/launcher-protocol.ts';
import { appSettings } from '#core/celery/settings/app-settings.ts';
import type { SettingVerdict } from '#core/celery/settings/verdict.ts';
import { workerOptions } from '#core/celery/settings/worker-options.ts';
import { buildTable } from './markdown-table.ts';

const head = `<!-- Made by npm run generate from core/celery/settings; do not edit. -->

# Celery's settings in a pool

This page lists what a [Celery pool](../operate/celery-pools.md) does with each setting of Celery ${celeryReleases.oldest} to ${celeryReleases.newest}, and with each option of \`celery worker\`. The same applies
under a setting's old name (\`CELERY_ACKS_LATE\`), with Django's prefix (\`CELERY_TASK_ACKS_LATE\`), and after \`--\` in \`celery.args\`.

The pool's condition [\`SettingsSafe\`](../look-up/troubleshooting-settings.md), the log of its pods and \`kubectl arpeggio init\` report the following for your app, without the settings' values:

- **Replaced settings**, unless the app has Celery's default, the pool's value or an address on \`localhost\`.
- **Unknown settings**: those that look like Celery's and are not on this page. They are left unchanged.
- **A release of Celery after ${celeryReleases.newest}.** The pool runs it if it has all the APIs that the launcher needs.

None of the three makes the condition \`False\`. No setting prevents a pool from running.`;

/** Returns the page as Markdown. */
export function buildCelerySettingsPage(): string {
  const refusals = workerOptions.flatMap((row) => (row.verdict === 'Refused' ? [[namesOf(row), row.wayOut]] : []));
  const parts = [
    head,
    '## Settings that a pool replaces',
    replacedTable('Setting', appSettings),
    '## Settings that work as in Celery',
    'Each of these that affects messages, results or delivery has a value other than its default in a test that ' +
      'compares a pool with `celery worker`, on Celery 5.3 to 5.7. That test causes no outage and reaches no time limit.',
    ...unchangedSections('Setting', appSettings),
    '## Settings that are not compared',
    'A pool leaves these unchanged, but that test does not set them.',
    ...unchangedSections('Setting', appSettings, 'NotCompared'),
    '## Options of the worker',
    'Put options in `celery.args`. The API server rejects these:',
    buildTable(['Option', 'Instead'], refusals),
    'If one of them reaches the worker in another way, as in `-EB` or `CELERY_WORKER_BEAT`, `SettingsSafe` has ' +
      'the reason `OptionRefused`. No queue is purged.',
    replacedTable('Option', workerOptions),
    'The others work as in Celery:',
    ...unchangedSections('Option', workerOptions),
  ];
  return `${parts.join('\n\n')}\n`;
}

function replacedTable(title: string, rows: readonly SettingVerdict[]): string {
  const cells = rows.flatMap((row) => (row.verdict === 'Replaced' ? [[namesOf(row), row.by, row.note ?? '']] : []));
  return buildTable([title, 'Replaced by', 'Note'], cells);
}

function unchangedSections(title: string, rows: readonly SettingVerdict[], wanted = 'Works'): readonly string[] {
  const all = rows.filter(({ verdict }) => verdict === wanted);
  const withNotes = all.flatMap((row) => (row.note === undefined ? [] : [[namesOf(row), row.note]]));
  const plain = all.filter(({ note }) => note === undefined).map((row) => `- ${namesOf(row)}`);
  return [buildTable([title, 'Note'], withNotes), plain.join('\n')];
}

/** Formats the names in a row. For keys of a dictionary setting, the dictionary is named once. */
function namesOf({ names }: SettingVerdict): string {
  const [setting, key] = (names[0] ?? '').split('.');
  const list = names.map((name) => `\`${name.split('.').at(-1)}\``).join(', ');
  return key === undefined ? list : `in \`${setting}\`: ${list}`;
}
