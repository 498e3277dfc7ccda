// `npm run endure`: runs one of the endurance tests, which put Arpeggio under load for minutes or hours while injecting
// failures, or while watching its memory. Exits with 1 if the test finds a violation.
import { durationText } from '../../scripts/command.ts';
import { installPrerequisites } from '../test-run/prerequisites.ts';
import { endureBeat } from './beat/endure-beat.ts';
import { brokers, isBroker, isServer, servers } from './celery/broker.ts';
import { endureCelery, type EnduranceResult } from './celery/endure-celery.ts';
import { endureCluster } from './endure-cluster.ts';
import { interruptPods } from './interrupt-pods.ts';
import { endureMemory } from './memory/endure-memory.ts';
import { parseOptions, usage, type EndureOptions } from './options.ts';

/** The average time between two faults. A Celery worker needs some seconds to start. */
const FAULT_INTERVAL_MS = 4_000;

async function runCeleryTest(options: EndureOptions): Promise<boolean> {
  const { minutes, tasks, seed, broker, interrupt, evidence } = options;
  if (!isBroker(broker)) {
    console.error(`--broker is ${broker}; there are: ${Object.keys(brokers).join(', ')}`);
    return false;
  }
  if (!isServer(interrupt)) {
    console.error(`--interrupt is ${interrupt}; there are: ${servers.join(', ')}`);
    return false;
  }
  await installPrerequisites(['end-to-end']);
  const began = performance.now();
  const tell = (text: string): void => console.log(`${durationText(performance.now() - began).padStart(10)}  ${text}`);
  const ended = await endureCelery({
    tasks,
    seed,
    broker,
    evidence,
    tell,
    lengthMs: minutes * 60_000,
    faultIntervalMs: FAULT_INTERVAL_MS,
    interruptions: 1,
    interrupted: interrupt,
    pods: { prefork: 2, threads: 1, node: 2 },
  });
  for (const line of reportOf(ended)) console.log(line);
  return ended.faults.length === 0;
}

function reportOf({ ended, deaths, explained, unsent, faults, parts, returns }: EnduranceResult): readonly string[] {
  const count = (origin: string): number => parts.filter((part) => part.origin === origin).length;
  const countdowns = parts.filter(({ origin, countdownMs }) => origin === 'Step' && countdownMs > 0).length;
  return [
    `${parts.length} tasks: ${countdowns} steps with a countdown, ${count('Retry')} retries, ${count('Replacement')} tasks of replacements`,
    ...[...returns].map(([pool, times]) => `the pool ${pool} went to zero and came back ${times} times`),
    `${ended} tasks ended; ${deaths} workers died; ${explained} calls were repeated after a death or a broken connection`,
    `${unsent} tasks of its canvases were never sent, since a task before them was lost`,
    ...faults.map((fault) => `  ✘ ${fault}`),
    faults.length === 0 ? '✔ nothing was lost, and nothing began early' : `${faults.length} faults`,
  ];
}

function endure(options: EndureOptions): Promise<boolean> {
  if (options.isMemory) return endureMemory(options.minutes);
  if (options.isCelery) return runCeleryTest(options);
  if (options.beat > 0) return endureBeat(options.beat);
  return options.interrupted > 0 ? interruptPods(options.interrupted) : endureCluster(options.minutes * 60_000);
}

const options = parseOptions(process.argv.slice(2));
if (options === 'Help') console.log(usage);
else if ('error' in options) {
  console.error(`${options.error}\n${usage}`);
  process.exitCode = 2;
} else {
  process.exitCode = (await endure(options)) ? 0 : 1;
}
