// The dashboard server's handler for `GET /api/changes`. It validates the requested topics and namespace, and then
// streams rows as Server-Sent Events.
import type { ServerResponse } from 'node:http';
import type { Timers } from '#core/base/timers.ts';
import { ApiFailure } from '#io/kube/api-failure.ts';
import type { Topic } from '../../messages.ts';
import { type Rights, rightToSee } from '../callers/rights.ts';
import type { SignedIn, SignIn } from '../callers/sign-in.ts';
import { allTopics, type ClusterRows } from './cluster-rows.ts';
import { EventWriter } from './event-writer.ts';
import { RowStream } from './row-stream.ts';

export interface SendingChanges {
  readonly signIn: Pick<SignIn, 'isStillGood'>;
  readonly rights: Rights;
  readonly rows: ClusterRows;
  readonly timers: Timers;
  /** Aborted when the client disconnects. */
  readonly signal: AbortSignal;
}

/** Streams until the client disconnects or its token is no longer valid. */
export async function sendChanges(
  response: ServerResponse,
  query: URLSearchParams,
  { caller, token }: SignedIn,
  { signIn, ...parts }: SendingChanges,
): Promise<void> {
  const topics = topicsIn(query.get('topics') ?? '');
  const asked = query.get('namespace') ?? '';
  const namespace = asked === '' ? undefined : asked;
  if (namespace !== undefined) {
    const answers = await Promise.all(topics.map((topic) => parts.rights.has(caller, rightToSee(topic), namespace)));
    if (!answers.includes(true)) {
      throw new ApiFailure('Forbidden', `User "${caller.user}" may list none of these in the namespace "${namespace}"`);
    }
  }
  const writer = new EventWriter(response, parts.signal);
  const isStillGood = (): Promise<boolean> => signIn.isStillGood(token);
  const send = (event: string): Promise<void> => writer.send(event);
  try {
    await new RowStream({ ...parts, caller, topics, namespace, isStillGood, send }).run();
  } finally {
    writer.end();
  }
}

function topicsIn(text: string): readonly Topic[] {
  const names = text === '' ? allTopics : [...new Set(text.split(','))];
  const topics = allTopics.filter((topic) => names.includes(topic));
  if (topics.length === names.length) return topics;
  throw new ApiFailure('BadRequest', `topics is "${text}"; it lists some of ${allTopics.join(', ')}`);
}
