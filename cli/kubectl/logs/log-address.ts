// Builds links to task logs in the user's external log store, from a URL template in `ARPEGGIO_LOG_URL` or in an
// annotation of the WorkerPool.
import { logLink, logTemplateAt, logUrlAnnotation, poolAt, type LogPlace } from '#core/logs/log-link.ts';
import type { Call } from '../call.ts';
import { surroundingsOf } from '../objects.ts';

/** This environment variable overrides the annotations of pools. */
const urlVariable = 'ARPEGGIO_LOG_URL';

export const addressHint = `${urlVariable}, or the annotation ${logUrlAnnotation} of a WorkerPool, can say where older logs lie`;

/** Resolves to a function that returns the URL of an attempt's log, or undefined if no template is configured. */
export async function logAddresses(call: Call, namespace: string): Promise<(place: LogPlace) => string | undefined> {
  const { pools = [] } = await surroundingsOf(call, namespace);
  return (place) => {
    const template = process.env[urlVariable] ?? logTemplateAt(pools, place);
    const pool = place.pool ?? poolAt(pools, place)?.metadata.name;
    return template === undefined ? undefined : logLink(template, { ...place, pool }, Date.now());
  };
}
