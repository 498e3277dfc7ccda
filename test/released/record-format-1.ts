/** Packs the chart of a release, and records its operator and worker in the middle of the runs of `stages.ts`. */
import { execFileSync } from 'node:child_process';
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeRecording } from './recording.ts';
import { readRedis } from './redis-text.ts';
import { openReleasedLab, type ReleasedLab } from './released-lab.ts';
import { stagesWithoutWorker, stagesWithWorker, type Stage } from './stages.ts';

export async function recordFormat1(commit: string, checkout: string): Promise<void> {
  const lab = await openReleasedLab(checkout);
  try {
    packChart(checkout, lab.helm, commit);
    await record(lab, commit, checkout);
  } finally {
    await lab.stop();
  }
}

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
