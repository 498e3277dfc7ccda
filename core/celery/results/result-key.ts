/**
 * The key prefixes that the different Celery releases put before `celery-task-meta-` and `celery-taskset-meta-`, given
 * a connection's `resultKeyPrefix`. Arpeggio writes with the first, that of 5.5 and later, which adds `_` unless the
 * prefix ends in one of `: _ - .`. 5.3 and 5.4 always add `_`, and 5.2 ignores the prefix (celery/backends/base.py of
 * each).
 */
export function resultKeyPrefixesOf(globalPrefix: string): readonly [own: string, ...older: string[]] {
  if (globalPrefix === '') return [''];
  const joined = `${globalPrefix}_`;
  return /[:_.-]$/.test(globalPrefix) ? [globalPrefix, joined, ''] : [joined, ''];
}
