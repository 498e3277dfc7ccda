// Part of `kubectl arpeggio doctor`: reports whether past runs reach their archive in PostgreSQL, and how many were
// lost.
import { historyHealthAnnotation, lostRunsKeptDays, parseHistoryHealth } from '#core/history/history-health.ts';
import type { HistoryHealth } from '#core/history/history-health.ts';
import { pluralize } from '#core/why/why.ts';
import { isSet, type Invocation } from '../invocation.ts';
import { readHeartbeats } from '../operator-presence.ts';
import type { Finding } from './finding.ts';

/** With `-A`, namespaces with the same finding share it, because they share the archive. */
export async function historyFindings(call: Invocation): Promise<readonly Finding[]> {
  const found = (await readHeartbeats(call)).flatMap(({ metadata: { namespace = '', annotations } }) => {
    const health = parseHistoryHealth(annotations?.[historyHealthAnnotation]);
    return health === undefined ? [] : [{ namespace, finding: findingOf(health) }];
  });
  return [...Map.groupBy(found, ({ finding }) => finding.sentence).values()].flatMap((same) => {
    const affects = same.map(({ namespace }) => `namespace ${namespace}`);
    const finding = same[0]?.finding;
    if (finding === undefined) return [];
    return isSet(call, 'allNamespaces') && finding.state !== 'Good' ? { ...finding, affects } : finding;
  });
}

function findingOf({ archive, lost }: HistoryHealth): Finding {
  const about = 'past runs';
  const loss =
    `${pluralize(lost, 'ended run')} could not be recorded${archive === undefined ? ' in Redis' : ' or archived'} and ` +
    `${lost === 1 ? 'is' : 'are'} lost, the latest within ${lostRunsKeptDays} days`;
  if (archive?.failure !== undefined) {
    const { message, since } = archive.failure;
    const sentence =
      `cannot be copied to PostgreSQL since ${since}: ${message}; ${pluralize(archive.waiting, 'run')} in Redis ` +
      `${archive.waiting === 1 ? 'waits' : 'wait'} for it, and ${lost === 0 ? 'none is lost yet' : loss}; check the database ` +
      "and the Secret that the chart's history.postgresSecret names";
    return { about, state: 'Bad', sentence };
  }
  return lost > 0
    ? { about, state: 'Note', sentence: loss }
    : { about, state: 'Good', sentence: 'are copied to PostgreSQL' };
}
