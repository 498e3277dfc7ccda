// What a worker of either runtime reports in its lease while Redis refuses a task's outcome or the worker's claims.
import { withoutCredentials } from '#core/connection/credentials.ts';

/** The length of the reported reply, and how long a refusal is reported. Workers repeat a write sooner than that. */
export const refusalReport = { characters: 200, ms: 5_000 } as const;

/** The reply of Redis that has caused this error, without a command's arguments. Undefined if Redis did not reply. */
export function refusalIn(error: unknown): string | undefined {
  if (!(error instanceof Error)) return undefined;
  if (error.name !== 'ReplyError') return refusalIn(error.cause);
  const reply = withoutCredentials(error.message).replace(/, with args.*| script: [\da-f]{40},.*/s, '');
  return reply.slice(0, refusalReport.characters);
}
