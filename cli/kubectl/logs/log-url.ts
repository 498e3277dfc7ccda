// Builds links to task logs in the user's external log store, from a URL template in `ARPEGGIO_LOG_URL` or in an
// annotation of the WorkerPool.
import {
  logLink,
  logUrlTemplateFor,
  logUrlAnnotation,
  poolOfAttempt,
  type LogLinkContext,
} from '#core/tasks/logs/log-link.ts';
import type { Invocation } from '../invocation.ts';
import { readWhyContext } from '../find-objects.ts';

/** This environment variable overrides the annotations of pools. */
const urlVariable = 'ARPEGGIO_LOG_URL';

export const logUrlHint =
  `to get links to older logs in your log store, set ${urlVariable}, or the annotation ${logUrlAnnotation} of a ` +
  'WorkerPool';

/** Resolves to a function that returns the URL of an attempt's log, or undefined if no template is configured. */
export async function createLogUrlResolver(
  call: Invocation,
  namespace: string,
): Promise<(location: LogLinkContext) => string | undefined> {
  const { pools = [] } = await readWhyContext(call, namespace);
  return (location) => {
    const template = process.env[urlVariable] ?? logUrlTemplateFor(pools, location);
    const pool = location.pool ?? poolOfAttempt(pools, location)?.metadata.name;
    return template === undefined ? undefined : logLink(template, { ...location, pool }, Date.now());
  };
}
