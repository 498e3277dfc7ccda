import { execFileSync } from 'node:child_process';
import { copyFileSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { checkOut } from './checkout.ts';
import { packPrograms } from './pack-programs.ts';
import { recordFeatures } from './record-features.ts';
import { recordFormat3 } from './record-format-3.ts';
import { writeRecording } from './recording.ts';
import { openReleasedLab, type ReleasedLab } from './released-lab.ts';
import { readRedis } from './redis-text.ts';
import { stagesWithoutWorker, stagesWithWorker, type Stage } from './stages.ts';

/**
 * `node scripts/start.mjs test/released/record.ts COMMIT` runs the operator and the worker of a released commit and
 * stops them while runs are in many different states. It writes what they leave behind below test/released/COMMIT. See
 * README.md there.
 */

/** Packs the chart as `helm package` does for a chart repository. */
function packChart(folder: string, helm: string, commit: string): void {
  const said = execFileSync(helm, ['package', 'charts/arpeggio'], { cwd: folder, encoding: 'utf8' });
  copyFileSync(said.trim().split(' ').at(-1) ?? '', join(import.meta.dirname, commit, 'chart.tgz'));
}

async function reach(
  lab: ReleasedLab,
  { name, spec, calls, opens = [], asks, stands = () => true }: Stage,
): Promise<void> {
  await lab.create('Workflow', name, spec);
  if (asks !== undefined) {
    await lab.untilStatus(name, asks.when);
    await lab.patch(name, asks.spec);
  }
  for (const gate of opens) lab.open(gate);
  if (calls !== undefined) await lab.untilCalled(calls);
  await lab.untilStatus(name, stands);
  console.log(`  ${name}`);
}

async function record(lab: ReleasedLab, folder: string, checkout: string): Promise<void> {
  await Promise.all(stagesWithWorker.map((stage) => reach(lab, stage)));
  await lab.killWorker();
  await lab.patch('cancelling', { cancel: true });
  await lab.refuseMessages();
  await Promise.all(stagesWithoutWorker.map((stage) => reach(lab, stage)));
  await lab.untilStatus('cancelling', ({ state }) => state === 'Cancelling');
  await lab.stopOperator();
  const commands = await readRedis(lab.redisUrl, [0, 1]);
  writeRecording({ folder, checkout }, { commands, objects: await lab.objects() });
}

const [commit = ''] = process.argv.slice(2);
if (!/^[0-9a-f]{7,40}$/.test(commit)) throw new Error('give the commit that was released, such as 419f1d6');
if (existsSync(join(import.meta.dirname, commit, 'objects.yaml')))
  throw new Error(`${commit} is recorded already, and a recording is never made again`);
const checkout = checkOut(commit);
try {
  await packPrograms(checkout.folder, commit);
  const lab = await openReleasedLab(checkout.folder);
  try {
    packChart(checkout.folder, lab.helm, commit);
    await record(lab, commit, checkout.folder);
  } finally {
    await lab.stop();
  }
  await recordFeatures(`${commit}/features`, checkout.folder);
  await recordFormat3(commit, checkout.folder);
} finally {
  checkout.remove();
}
process.exit(0);
