// Sends a signal through the data API, for `kubectl arpeggio signal` and the TypeScript client.
import { fail, ok, type Result } from '#core/base/result.ts';
import { withNeededRole } from '#core/resources/needed-role.ts';
import { signalsResource, type SignalReceipt } from '#core/resources/queue-contents/signal.ts';
import type { KubeClient } from './client.ts';
import { isKubeError, type KubeErrorCode } from './kube-error.ts';
import { collectionPath } from './resource.ts';

const refusals: ReadonlySet<KubeErrorCode> = new Set(['NotFound', 'Invalid', 'Conflict', 'Forbidden']);

/**
 * `body` is the JSON of the signal's fields. The error says why the signal did not count. Throws `KubeError` if that is
 * not known.
 */
export async function createSignal(
  client: KubeClient,
  namespace: string,
  body: string,
): Promise<Result<SignalReceipt, string>> {
  try {
    const reply = await client.call({ method: 'POST', path: collectionPath(signalsResource, namespace), body });
    return ok((JSON.parse(reply) as { readonly status: SignalReceipt }).status);
  } catch (error) {
    if (!isKubeError(error) || !refusals.has(error.code)) throw error;
    const { detail } = error;
    const isUnserved = error.code === 'NotFound' && !error.causes.includes('NoRun');
    return fail(
      isUnserved ? `${detail}; signals need the data API (the chart's dataApi.enabled)` : withNeededRole(detail),
    );
  }
}
