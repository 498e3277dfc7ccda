// Reads the words after `npm test --`. Plain JavaScript for any Node >= 20, because it runs before `npm ci`.

/** They need Node, Python and `redis-server`, and no root. */
export const QUICK_SUITES = ['static', 'unit', 'golden', 'scenarios', 'simulation', 'conformance', 'end-to-end'];
/** They need Kubernetes, which Go builds, and the servers of conda-forge. */
export const OTHER_SUITES = ['servers', 'integration', 'cluster'];
export const SUITES = [...QUICK_SUITES, ...OTHER_SUITES];

export const USAGE = `usage: npm test -- [WHICH SUITES] [WHICH FILES] [--list] [--keep-times]

Which suites:
  --quick          ${QUICK_SUITES.join(', ')}; the default
  --rest           ${OTHER_SUITES.join(', ')}
  --all            both; the default with --changed and --failed
  NAME …           these suites

Which of their files:
  --changed[=REF]  those that the changes since REF can reach; default: since this branch left main
  --failed         those that were red when they last ran in this clone

  --list           print the files, and run nothing
  --keep-times     write how long the files took to tools/test-run/usual-times.json`;

const groups = new Map([
  ['--quick', QUICK_SUITES],
  ['--rest', OTHER_SUITES],
  ['--all', SUITES],
  ...SUITES.map((name) => [name, [name]]),
]);
const switches = /^(--changed(=.+)?|--failed|--list|--keep-times|--help|-h)$/;

export function requestOf(words) {
  const changed = words.find((word) => /^--changed(=|$)/.test(word));
  const failed = words.includes('--failed');
  const named = words.flatMap((word) => groups.get(word) ?? []);
  const usual = changed !== undefined || failed ? SUITES : QUICK_SUITES;
  return {
    suites: named.length === 0 ? usual : SUITES.filter((name) => named.includes(name)),
    changed: changed === undefined ? undefined : { since: /=(.+)/.exec(changed)?.[1] },
    failed,
    list: words.includes('--list'),
    keepTimes: words.includes('--keep-times'),
    help: words.includes('--help') || words.includes('-h'),
    unknown: words.filter((word) => !groups.has(word) && !switches.test(word)),
  };
}
