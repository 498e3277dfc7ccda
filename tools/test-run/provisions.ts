// Prepares the test dependencies ("provisions") that take minutes to build or download, in the background while the
// first suites run. Otherwise the first test that needs one would have to make it, and would time out.
import { join } from 'node:path';
import { runLineBuffered } from '../../scripts/command.ts';
import type { Request, SuiteName } from './request.mjs';

const withServers: readonly SuiteName[] = ['servers', 'integration'];

/**
 * The provisions and the suites that need them. `provide.ts` makes each. Those of one list are made in sequence, and
 * the two lists in parallel: the first is CPU-bound, and the second mostly waits for the network.
 */
const LISTS = [
  [
    { name: 'Kubernetes', neededBy: [...withServers, 'cluster'] },
    { name: 'the stand-in for the GPU driver', neededBy: ['gpu', 'integration', 'cluster'] },
    { name: "NVIDIA's device plugin", neededBy: ['cluster'], isForFullRun: true },
    { name: 'asynq', neededBy: ['integration'], isForFullRun: true },
  ],
  [
    { name: 'the newest Celery', neededBy: ['golden', 'conformance', 'end-to-end'] },
    { name: 'the peers of our cron', neededBy: ['golden'] },
    { name: "Redis's image", neededBy: ['conformance', 'integration'] },
    { name: "a server of S3's protocol", neededBy: [...withServers, 'cluster'] },
    { name: 'the image of the Celery app', neededBy: ['cluster'] },
    { name: 'the programs of a release', neededBy: ['integration', 'cluster'] },
    { name: 'other releases of Redis, and Valkey', neededBy: ['servers'] },
    { name: 'RabbitMQ', neededBy: [...withServers, 'cluster'] },
    { name: 'PostgreSQL', neededBy: withServers },
    { name: 'all releases of Celery', neededBy: ['integration'] },
    { name: 'BullMQ', neededBy: ['integration'], isForFullRun: true },
    { name: 'taskiq', neededBy: ['integration'], isForFullRun: true },
    { name: 'Ray', neededBy: ['integration'], isForFullRun: true },
    { name: 'VitePress', neededBy: ['integration'], isForFullRun: true },
    { name: 'Flower', neededBy: ['integration'] },
    { name: 'Helm 3', neededBy: ['integration'], isForFullRun: true },
    { name: 'PyTorch', neededBy: ['gpu', 'integration'], isForFullRun: true },
  ],
] as const;

export type ProvisionName = (typeof LISTS)[number][number]['name'];

type Provision = {
  readonly name: ProvisionName;
  readonly neededBy: readonly SuiteName[];
  readonly isForFullRun?: true;
};

export type AwaitProvisions = (suites: readonly SuiteName[]) => Promise<unknown>;

/**
 * Starts to make what these suites need. Returns a function that waits for the provisions of some of them. If a
 * provision fails, the tests that need it report that.
 */
export function beginProvisions(
  { suites, isFull }: Pick<Request, 'suites' | 'isFull'>,
  provide: (name: ProvisionName) => Promise<unknown> = provideInChildProcess,
): AwaitProvisions {
  const isFor = ({ neededBy }: Provision, some: readonly SuiteName[]): boolean =>
    neededBy.some((name) => some.includes(name));
  const begun = LISTS.flatMap((list: readonly Provision[]) => {
    let last: Promise<unknown> = Promise.resolve();
    return list
      .filter((provision) => isFor(provision, suites) && (isFull || !provision.isForFullRun))
      .map((provision) => ({ provision, made: (last = last.then(() => provide(provision.name))) }));
  });
  return (some) => Promise.all(begun.filter(({ provision }) => isFor(provision, some)).map(({ made }) => made));
}

/** In its own process, a provision can run at a low priority and does not delay the output of running tests. */
function provideInChildProcess(name: ProvisionName): Promise<unknown> {
  return runLineBuffered({ name, argv: ['node', join(import.meta.dirname, 'provide.ts'), name] });
}
