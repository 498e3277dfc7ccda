// The part of `kubectl arpeggio why` about the calls that a failing release has failed: the command for sending them
// again, and how many were not kept. It asks the data API, because both outlast the verdict in the pool's status.
import type { BacklogFields } from '#core/resources/queue-contents/backlog.ts';
import type { DeadLetterFields } from '#core/resources/queue-contents/dead-letter.ts';
import { combineWhys } from '#core/reports/why/combine-explanations.ts';
import type { ObservedQueue, Why } from '#core/reports/why/why.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { collectionPath } from '#io/kube/resource.ts';
import { readObject } from '#io/kube/verbs.ts';
import { backlogs } from '../fleet/read-keys.ts';
import type { Invocation } from '../invocation.ts';
import { dataResources } from './read-run.ts';

/** The releases are taken from this many dead letters, the oldest first. */
const maxLettersRead = 500;

export async function withFailedCalls(call: Invocation, queues: readonly ObservedQueue[], why: Why): Promise<Why> {
  const reads = [whyKept(call, queues), ...queues.map((queue) => whyNotKept(call, queue))];
  const whys = await Promise.all(reads.map((read) => read.catch(noneIfUnreadable)));
  return combineWhys<Why>([why, ...whys.flat()]);
}

function noneIfUnreadable(error: unknown): readonly Why[] {
  if (!isKubeError(error)) throw error;
  return [];
}

async function whyKept({ cluster }: Invocation, queues: readonly ObservedQueue[]): Promise<readonly Why[]> {
  const { client, namespace } = cluster;
  const names = queues.flatMap(({ metadata, status }) => ((status?.dead ?? 0) > 0 ? metadata.name : []));
  if (names.length === 0) return [];
  const query = { labelSelector: `queue in (${names.join(',')}),release`, limit: String(maxLettersRead) };
  const text = await client.call({ method: 'GET', path: collectionPath(dataResources.deadLetters, namespace), query });
  const { items } = JSON.parse(text) as { readonly items: readonly DeadLetterFields[] };
  return [...new Set(items.map(({ release }) => release))].map((release) => ({
    sentence: `calls that failed on the release ${release} are kept as dead letters; send them again once the cause is fixed`,
    command: `kubectl arpeggio dead send --release ${release} -n ${namespace}`,
  }));
}

async function whyNotKept({ cluster }: Invocation, { metadata }: ObservedQueue): Promise<readonly Why[]> {
  const { notKept } = { ...(await readObject<BacklogFields & KubeObject>(cluster.client, backlogs, metadata)) };
  if (notKept === undefined) return [];
  const sentence =
    `${notKept} of the calls that a release has failed in TaskQueue ${metadata.name} could not be kept as dead letters: ` +
    'deadLetters.maxKept was reached, or Redis had no memory to spare';
  return [{ sentence }];
}
