// Keeps the manual's table of settings true: it may say that a setting works only if the settings matrix varies it.
import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { appSettings } from '#core/celery/settings/app-settings.ts';
import { celeryPython } from '../../support/celery/celery.ts';
import { factors, oldProtocol } from './factors.ts';
import { pairwiseConfigurations } from './pairwise.ts';

/** Settings of beat, logging, imports and the start of processes affect no message, result or delivery of a worker. */
const unrelated = /^(beat_|imports$|include$|worker_((task_)?log_|redirect_|hijack_|pool_restarts|proc_alive))/;

const printNonDefaults = `
import json, sys
from celery.app.defaults import DEFAULTS
from kombu import Exchange, Queue
from kombu.transport.redis import Channel
varied = set()
for text in json.load(sys.stdin):
    settings = {}
    exec(text, globals(), settings)
    varied |= {name for name, value in settings.items() if value != DEFAULTS.get(name)}
    for name in ('broker_transport_options', 'result_backend_transport_options'):
        varied |= {f'{name}.{key}' for key, value in settings.get(name, {}).items() if value != getattr(Channel, key, None)}
print(json.dumps(sorted(varied)))`;

test('a Celery setting is listed as working only if the compatibility tests give it a value other than its default', async () => {
  const input = JSON.stringify([oldProtocol, ...pairwiseConfigurations(factors).map(({ settings }) => settings)]);
  const printed = execFileSync(await celeryPython({}), ['-c', printNonDefaults], { input, encoding: 'utf8' });
  const varied = new Set(JSON.parse(printed) as readonly string[]);
  const namesWith = (wanted: string) => appSettings.flatMap(({ verdict, names }) => (verdict === wanted ? names : []));
  expect(namesWith('Works').filter((name) => !varied.has(name) && !unrelated.test(name))).toEqual([]);
  expect(namesWith('NotCompared').filter((name) => varied.has(name))).toEqual([]);
});

test('the compatibility tests cover every pair of Celery settings, brokers and Celery releases', () => {
  const names = ['task_track_started', 'result_extended', 'worker_direct'];
  const rows = pairwiseConfigurations(names.map((name) => [{ values: { [name]: 'True' } }])).map(
    ({ release, broker, settings }) => [release, broker, ...names.map((name) => `${name}=${settings.includes(name)}`)],
  );
  const pairs = rows.flatMap((row) => row.flatMap((one, at) => row.slice(at + 1).map((other) => `${one} ${other}`)));
  // Five releases with each of eight other levels, and four combinations for each two of the four other factors.
  expect(new Set(pairs).size).toBe(5 * 8 + 4 * 6);
});
