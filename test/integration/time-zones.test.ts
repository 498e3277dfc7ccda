import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { load } from 'js-yaml';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import type { V1Deployment } from '@kubernetes/client-node';
import { apiVersion } from '#core/resources/api-group.ts';
import { runCommand } from '../../tools/cluster/command.ts';
import { REPOSITORY } from '../../tools/cluster/folders.ts';
import { objectPath, readObject } from '../support/kubernetes/conditions.ts';
import { startOperatorProcess } from '../support/processes/operator-process.ts';
import { borrowCluster, type BorrowedCluster } from '../support/shared-clusters/borrow-cluster.ts';

const variable = 'ICU_TIMEZONE_FILES_DIR';
const broken = mkdtempSync(join(tmpdir(), 'arpeggio-zones-'));
let cluster: BorrowedCluster;

beforeAll(async () => {
  writeFileSync(join(broken, 'zoneinfo64.res'), '<html>the page about the file</html>');
  cluster = await borrowCluster();
  const spec = { cron: ['0 12 29 2 *'], timeZone: 'Europe/Berlin', workflow: { task: 'report' } };
  const schedule = { apiVersion, kind: 'CronWorkflow', metadata: { name: 'leap' }, spec };
  await cluster.api.expect('POST', objectPath('CronWorkflow', 'default', '').slice(0, -1), schedule);
});
afterAll(async () => {
  rmSync(broken, { recursive: true });
  await cluster.stop();
});

test("the Helm chart mounts a ConfigMap of time zone data where the operator's Node.js looks for it, and keeps the other mounts", async () => {
  const values = ['--set', 'timeZones.configMap=rules,history.postgresSecret=past'];
  const only = ['--show-only', 'templates/operator/deployment.yaml'];
  const text = await runCommand(cluster.helm, ['template', join(REPOSITORY, 'charts/arpeggio'), ...values, ...only]);
  const { containers: [operator] = [], volumes } = (load(text) as V1Deployment).spec?.template.spec ?? {};
  const mountPath = operator?.env?.find(({ name }) => name === variable)?.value ?? 'absent';
  expect(operator?.volumeMounts).toMatchObject([{ name: 'history' }, { name: 'time-zones', mountPath }]);
  expect(volumes).toMatchObject([
    { name: 'history' },
    { name: 'time-zones', configMap: { name: 'rules', optional: true } },
  ]);
});

test.each([
  { files: 'broken', folder: broken, timeZoneEdition: process.versions['tz'], offset: '+01:00' },
  { files: 'newer', folder: join(import.meta.dirname, 'time-zones'), timeZoneEdition: '2999a', offset: '+05:00' },
])(
  'with $files time zone files mounted, a CronWorkflow uses and reports version $timeZoneEdition of the time zone database',
  async (row) => {
    const { files, folder, timeZoneEdition, offset } = row;
    const operator = await startOperatorProcess(cluster.chart, files, { [variable]: folder });
    onTestFinished(async () => {
      if (operator.child.kill()) await once(operator.child, 'exit');
    });
    await expect
      .poll(async () => (await readObject(cluster.api, 'CronWorkflow', 'default', 'leap')).status)
      .toMatchObject({ timeZoneEdition, nextRun: expect.stringContaining(`-02-29T12:00:00${offset}`) as string });
    const warns = (): boolean =>
      operator.lines.some(({ msg }) => msg.startsWith('the operator uses its built-in time zone database'));
    await expect.poll(warns).toBe(files === 'broken');
  },
);
