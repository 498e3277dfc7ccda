// Both ends of the version ranges in the table of `docs/look-up/limits.md`, which a unit test compares with this one.
// The full run takes its rows from here. Python, Redis, Kubernetes and Helm are pinned where their tests install them.

export const versionRanges = {
  Celery: { oldest: '5.2.0', newest: '5.7.0' },
  // The oldest that Celery 5.2 allows.
  'redis-py': { oldest: '3.4.1', newest: '8.2.1' },
  // conda-forge has no later release, so the changes of 4.2.6 and 4.3 are only imitated in tests.
  RabbitMQ: { oldest: '3.10.8', newest: '4.2.5' },
  Node: { oldest: '26.0.0', newest: '26.15.1' },
  npm: { oldest: '9.6.4', newest: '12.2.3' },
  pnpm: { oldest: '9.0.0', newest: '12.32.0' },
} as const;

export const rangeEnds = ['oldest', 'newest'] as const;

export type RangeEnd = (typeof rangeEnds)[number];
