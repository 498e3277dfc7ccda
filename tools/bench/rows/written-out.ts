// Benchmark row `written-out`: the CPU time of the API server, operator, worker and Redis for a chord whose members are
// listed one by one in the spec. With 10,000 members the Workflow has 300 KB, which the API server must read and write.
import { collectionPath, resources } from '#io/kube/resource.ts';
import { startApiServerProfile } from '../api-server-profile.ts';
import type { BenchOptions } from '../bench-options.ts';
import type { Bench } from '../bench.ts';
import { chordOf, listedMembersCap } from '../canvases.ts';
import { apiServerSeconds, cpuSecondsByProcess } from '../cpu-by-process.ts';
import type { Figure, Row, Values } from '../row.ts';
import { capped, formatCount, noteWithCap, repeats } from '../size.ts';

/** The number of members of a chord, and how many such chords run one after the other. */
interface Size {
  /** The number of members at size 1, which appears in the keys of the figures. */
  readonly usual: number;
  readonly members: number;
  readonly times: number;
}

function sizesOf(options: BenchOptions): readonly Size[] {
  const size = (usual: number, times: number): Size => ({
    usual,
    members: capped(options, usual, listedMembersCap),
    times: repeats(options, times),
  });
  return [size(1_000, 20), size(10_000, 4)];
}

const PROFILED_SECONDS = 15;

export const writtenOutRow: Row = {
  id: 'written-out',
  figures: (options) => sizesOf(options).flatMap((size) => figuresOf(size, options)),
  ours: async (bench) => {
    const { feed, options } = bench;
    const sizes = sizesOf(options);
    for (const { members } of sizes) await feed.runNext('written-out', chordOf(members));
    const profile =
      options.profile === undefined
        ? undefined
        : startApiServerProfile(bench.cluster, options.profile, PROFILED_SECONDS);
    const values: Values[] = [];
    for (const size of sizes) values.push(await measure(bench, size));
    await profile;
    return Object.assign({}, ...values) as Values;
  },
};

/** Milliseconds of CPU time for one chord, by process. */
async function measure(bench: Bench, { usual, members, times }: Size): Promise<Values> {
  const { api, feed, namespace } = bench;
  const spec = chordOf(members);
  const before = await cpuSecondsByProcess(bench);
  for (let index = 0; index < times; index += 1) await feed.runNext('written-out', spec);
  const after = await cpuSecondsByProcess(bench);
  const path = `${collectionPath(resources.workflows, namespace.name)}?dryRun=All`;
  for (let index = 0; index < times; index += 1) {
    const metadata = { name: `written-out-dry-${members}-${index}`, namespace: namespace.name };
    await api.expect('POST', path, { apiVersion: 'arpeggio.dev/v1alpha1', kind: 'Workflow', metadata, spec });
  }
  const post = (await apiServerSeconds(api)) - (after['apiServer'] ?? 0);
  const used = Object.entries(after).map(
    ([processKey, seconds]) => [processKey, seconds - (before[processKey] ?? 0)] as const,
  );
  return Object.fromEntries(
    [['post', post] as const, ...used].map(([processKey, seconds]) => [
      keyOf(processKey, usual),
      (seconds / times) * 1000,
    ]),
  );
}

function figuresOf({ usual, members }: Size, options: BenchOptions): readonly Figure[] {
  const figure = (processKey: string, label: string): Figure => {
    const what = `chord of ${formatCount(members)} written out, processor time: ${label}`;
    return { key: keyOf(processKey, usual), what, unit: 'ms', better: 'Lower' };
  };
  return [
    {
      ...figure('post', 'API server, its POST as a dry run'),
      ...noteWithCap(
        options,
        usual,
        listedMembersCap,
        'reading, pruning and validating it by the schema, without etcd and watches',
      ),
    },
    figure('apiServer', 'API server in all, from the POST to the end'),
    figure('operator', 'operator'),
    figure('worker', 'worker'),
    figure('redis', 'Redis'),
  ];
}

function keyOf(processKey: string, members: number): string {
  return `${processKey}${members}`;
}
