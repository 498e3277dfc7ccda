// Builds links to task logs in the user's external log store, from a URL template in `ARPEGGIO_LOG_URL` or in an
// annotation of the WorkerPool.
import { logLink, logTemplateAt, logUrlAnnotation, poolAt, type LogLinkContext } from '#core/logs/log-link.ts';
import type { Call } from '../call.ts';
import { surroundingsOf } from '../objects.ts';

/** This environment variable overrides the annotations of pools. */
const urlVariable = 'ARPEGGIO_LOG_URL';

export const addressHint = `${urlVariable}, or the annotation ${logUrlAnnotation} of a WorkerPool, can say where older logs lie`;

/** Resolves to a function that returns the URL of an attempt's log, or undefined if no template is configured. */
export async function logAddresses(call: Call, namespace: string): Promise<(location: LogLinkContext) => string | undefined> {
  const { pools = [] } = await surroundingsOf(call, namespace);
  return (location) => {
    const template = process.env[urlVariable] ?? logTemplateAt(pools, location);
    const pool = location.pool ?? poolAt(pools, location)?.metadata.name;
    return template === undefined ? undefined : logLink(template, { ...location, pool }, Date.now());
  };
}
