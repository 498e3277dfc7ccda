// Describes a write of a worker that Redis refuses, for the pool's `Ready` condition. The operator's own probe does not
// see a refusal that concerns only the workers' account or one key.
import { plainText } from '#core/base/plain-text.ts';
import type { Connection } from '#core/connection/connection.ts';
import { formatRedisServer } from '#core/connection/redis-address.ts';
import { reportCause } from '#core/reports/why/status-causes.ts';
import type { CauseReport } from '#core/reports/why/why.ts';

export function describeRefusedWrite(
  pod: string,
  reply: string,
  { broker, results }: Pick<Connection, 'broker' | 'results'>,
): CauseReport {
  const servers = [...new Set([results, broker].map(formatRedisServer))].join(' or ');
  return reportCause('WorkerWriteRefused', { pod }, servers, plainText(reply));
}
