// Crosses the faults of brokers with the kinds of workers, beside a native Celery worker. `README.md` explains it.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, test, vi } from 'vitest';
import { isFullRun } from '../../support/vitest/full-run.ts';
import { bundledWorker } from '../../support/worker-process.ts';
import { pythonOf } from './container.ts';
import { judge } from './judge.ts';
import { recoveryTable } from './recovery-table.ts';
import { allRows, nameOf, parseWorkers, withWorkersOf, type Row } from './rows.ts';
import { runRow, type RowOutcome } from './run-row.ts';

const inEveryRun: readonly Row[] = [
  { fault: 'noreplicas', broker: 'Redis', workers: parseWorkers('prefork:long,TypeScript:long') },
  { fault: 'silent-broker', broker: 'Redis', workers: parseWorkers('prefork:long,TypeScript:long') },
  { fault: 'silent-broker', broker: 'RabbitMQ', workers: parseWorkers('prefork:long') },
  { fault: 'memory-alarm', broker: 'RabbitMQ', workers: parseWorkers('prefork:busy') },
];
const withOldCelery: Row = { fault: 'redis-restart', broker: 'Redis', workers: parseWorkers('threads:busy:5.4.0') };

const chosenWorkers = process.env['ARPEGGIO_FAULT_WORKERS'];
const rows = (isFullRun ? withWorkersOf([...inEveryRun, withOldCelery], allRows()) : inEveryRun).map((row) =>
  chosenWorkers === undefined ? row : { ...row, workers: parseWorkers(chosenWorkers) },
);
const outcomes: RowOutcome[] = [];

// Rows mostly wait. More of them at once would measure the machine.
vi.setConfig({ maxConcurrency: 6 });

beforeAll(async () => {
  // pip and the bundler block this process, and with it the proxies.
  for (const release of new Set(rows.flatMap(({ workers }) => workers.map((each) => each.release))))
    await pythonOf({ release });
  await Promise.all([pythonOf({}), bundledWorker()]);
});
afterAll(() => {
  vi.resetConfig();
  process.stdout.write(`${recoveryTable(outcomes)}\n`);
});

describe('worker pools keep their delivery guarantees and recover within a minute', () => {
  for (const row of rows)
    test.concurrent(
      `after the injected fault ${row.fault}, with the broker ${row.broker}`,
      { timeout: 1_200_000 },
      async ({ expect }) => {
        const folder = mkdtempSync(join(tmpdir(), `arpeggio-fault-${row.fault}-${row.broker}-`));
        const evidence = `ledgers and logs are in ${folder}`;
        const outcome = await runRow(row, folder).catch((cause: unknown) => {
          throw new Error(`${String(cause)}; ${evidence}`, { cause });
        });
        outcomes.push(outcome);
        writeFileSync(join(folder, 'outcome.json'), JSON.stringify(outcome));
        const broken = outcome.pools.flatMap(({ spec, observation }) =>
          judge(observation, outcome.control).map((text) => `${nameOf(spec)}: ${text}`),
        );
        expect(broken, evidence).toEqual([]);
        if (process.env['ARPEGGIO_FAULT_KEEP'] !== '1') rmSync(folder, { recursive: true });
      },
    );
});
