// Reads the words after `npm test --`. Plain JavaScript, because it runs before `npm ci`.

/** They need Node and Python, and no root. */
export const QUICK_SUITES = ['static', 'unit', 'golden', 'scenarios'];
/** They need Kubernetes, which Go builds, and the servers of conda-forge. */
export const SERVER_SUITES = ['servers', 'gpu', 'integration', 'cluster'];
/** The first four need at most `redis-server` besides, but would add seven minutes to `npm test`. */
export const OTHER_SUITES = ['conformance', 'end-to-end', 'cli', 'simulation', ...SERVER_SUITES];
export const SUITES = [...QUICK_SUITES, ...OTHER_SUITES];

export const USAGE = `usage: npm test -- [WHICH SUITES] [WHICH FILES] [--full] [--shard=I/N] [--repeat=N] [--list] [--keep-times]

Which suites:
  --quick          ${QUICK_SUITES.join(', ')}; the default
  --rest           ${OTHER_SUITES.join(', ')}
  --all            the full run: both, with --full
  NAME …           these suites

Which files, by default of all suites:
  PATH …           these test files, or the nearest tests of these source files
  --changed[=REF]  those that the changes since REF can reach; default: since this branch left main
  --failed         those that were red when they last ran in this clone; implies --full

  --full           include what only the full run has (tools/test-run/full-run-only.ts)
  --shard=I/N      divide all files into N shards of equal time, and run only shard I
  --repeat=N       find races: run the files N times under CPU load, and stop after a round that fails
  --list           print the files, and run nothing
  --keep-times     write how long the files took to tools/test-run/usual-times.json`;

const groups = new Map([
  ['--quick', QUICK_SUITES],
  ['--rest', OTHER_SUITES],
  ['--all', SUITES],
  ...SUITES.map((name) => [name, [name]]),
]);
const switches = /^(--changed(=.+)?|--failed|--full|--repeat=[1-9]\d*|--list|--keep-times|--help|-h)$/;

function shardOf(word) {
  const [index, count] = /^--shard=([1-9]\d*)\/(\d+)$/.exec(word)?.slice(1).map(Number) ?? [];
  return index <= count ? { index, count } : undefined;
}

export function requestOf(words) {
  const has = (...names) => names.some((name) => words.includes(name));
  const valueOf = (name) => words.find((word) => word.startsWith(`${name}=`))?.slice(name.length + 1);
  const [since, repeat] = [valueOf('--changed'), valueOf('--repeat')];
  const changed = has('--changed') || since !== undefined ? { since } : undefined;
  const shardWord = words.find((word) => shardOf(word) !== undefined);
  const paths = words.filter((word) => /^[^-].*\.[a-z]+$/.test(word));
  const selectsFiles = changed !== undefined || has('--failed') || paths.length > 0;
  const named = words.flatMap((word) => groups.get(word) ?? []);
  const usual = selectsFiles ? SUITES : QUICK_SUITES;
  return {
    suites: named.length === 0 ? usual : SUITES.filter((name) => named.includes(name)),
    paths,
    changed,
    failed: has('--failed'),
    selectsFiles,
    isFull: has('--all', '--full', '--failed'),
    repeat: repeat === undefined ? undefined : Number(repeat),
    shard: shardOf(shardWord ?? ''),
    list: has('--list'),
    keepTimes: has('--keep-times'),
    help: has('--help', '-h'),
    unknown: words.filter((word) => !groups.has(word) && !switches.test(word) && ![...paths, shardWord].includes(word)),
  };
}
