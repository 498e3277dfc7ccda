// The endurance test of Celery beat. It repeatedly kills, deletes and rolls out the beat's pod in a real cluster, and
// then checks that every due periodic task was sent exactly once.
import { setTimeout as sleep } from 'node:timers/promises';
import { beatEntriesOf, beatStatusOf } from '#core/resources/worker-pool/beat-status.ts';
import { isLivePod, podFactsOf } from '#operator/observed/workers/pod-facts.ts';
import { durationText } from '../../../scripts/command.ts';
import { until } from '../../cluster/kube-api.ts';
import { killPodProcesses } from '../../cluster/pod-process.ts';
import { keys, deployBeat, type BeatDeployment } from './beat-deployment.ts';
import { entries, gapsOf, checkEntry, sentTasksIn } from './check-beat.ts';

const POLL_INTERVAL_MS = 300;
const TIMEOUT_MS = 180_000;

/** One start of the beat's container. */
interface Sender {
  readonly name: string;
  readonly restarts: number;
}

type Disruption = (deployment: BeatDeployment, pod: string, number: number) => Promise<void>;

/** Each kill hits a new pod, which Kubernetes restarts without a back-off. */
const disruptions: readonly (readonly [what: string, Disruption])[] = [
  ['a release is rolled out', (deployment, _pod, number) => deployment.release(number)],
  ['the process is killed', (_stage, pod) => Promise.resolve(pod).then(kill)],
  ['the pod is deleted', (deployment, pod) => deployment.deletePod(pod)],
  ['the Deployment is restarted', (deployment) => deployment.restart()],
  [
    'the process is killed during a rollout',
    (deployment, pod, number) => deployment.release(number).then(() => kill(pod)),
  ],
];

function kill(pod: string): void {
  if (killPodProcesses(pod) === 0) throw new Error(`pod ${pod} has no process to kill`);
}

/**
 * Runs `count` disruptions, and returns whether each due entry was sent once. Ctrl-C checks what has happened until
 * then.
 */
export async function endureBeat(count: number): Promise<boolean> {
  const deployment = await deployBeat();
  try {
    const began = performance.now();
    let sender = await nextSender(deployment);
    const from = Date.now() / 1000;
    const end = new AbortController();
    process.once('SIGINT', () => end.abort());
    for (let number = 1; number <= count && !end.signal.aborted; number += 1) {
      const [what, disrupt] = disruptions[(number - 1) % disruptions.length]!;
      console.log(`${durationText(performance.now() - began).padStart(10)}  ${number}: ${what}`);
      await disrupt(deployment, sender.name, number);
      sender = await nextSender(deployment, sender);
    }
    const { status } = await deployment.pool();
    console.log(`the pool has ${status?.replicas} workers, and its status lists ${status?.beat?.entryCount} entries`);
    const span = { from, until: Date.now() / 1000 };
    await deployment.removeBeat();
    await until('the beat ends', TIMEOUT_MS, async () => (await deployment.pods()).length === 0);
    return (await verify(deployment, span)) && !end.signal.aborted;
  } finally {
    deployment.close();
  }
}

async function verify(
  { redis }: BeatDeployment,
  span: { readonly from: number; readonly until: number },
): Promise<boolean> {
  const tasks = sentTasksIn(await redis.lrange(keys.queue, 0, -1));
  const status = beatStatusOf(beatEntriesOf(await redis.hgetall(keys.cursors)));
  const faults = Object.entries(entries).flatMap(([name, rule]) => {
    const times = tasks.filter(({ entry }) => entry === name).map(({ at }) => at);
    const reported = status.entries.find((each) => each.name === name);
    console.log(
      `${name.padEnd(16)}${String(times.length).padStart(5)} sent${String(reported?.missed).padStart(5)} missed`,
    );
    return checkEntry(rule, { ...span, times, shown: reported }).map((fault) => `${name}: ${fault}`);
  });
  console.log(`the longest time without a task was ${Math.max(...gapsOf(tasks.map(({ at }) => at))).toFixed(1)} s`);
  for (const fault of faults) console.log(`  ✘ ${fault}`);
  console.log(faults.length === 0 ? '✔ each due entry was sent once' : `${faults.length} faults`);
  return faults.length === 0;
}

/** Waits until a container newer than `before` has the lease and has sent a task. Terminating pods may still exist. */
async function nextSender(deployment: BeatDeployment, before?: Sender): Promise<Sender> {
  let sender: Sender = { name: '', restarts: 0 };
  await until('another container has the lease', TIMEOUT_MS, async () => {
    await sleep(POLL_INTERVAL_MS);
    const [only, ...others] = (await deployment.pods()).filter(isLivePod).map(podFactsOf);
    if (only?.isReady !== true || others.length > 0) return false;
    sender = only;
    const isNew = only.name !== before?.name || only.restarts > before.restarts;
    return isNew && (await deployment.redis.hget(keys.lease, 'pod')) === only.name;
  });
  const sent = await deployment.redis.llen(keys.queue);
  await until('it sends a task', TIMEOUT_MS, async () => (await deployment.redis.llen(keys.queue)) > sent);
  return sender;
}
