// The dashboard server's handler for `GET /api/changes`. It validates the requested topics and namespace, and then
// streams rows as Server-Sent Events.
import { once } from 'node:events';
import type { ServerResponse } from 'node:http';
import type { Timers } from '#core/base/timers.ts';
import { ApiFailure } from '#io/kube/api-failure.ts';
import type { Topic } from '../../messages.ts';
import { type Authorizer, listPermissionOf } from '../callers/authorizer.ts';
import type { AuthenticatedUser, Authenticator } from '../callers/authenticator.ts';
import { allTopics, type ClusterRows } from './cluster-rows.ts';
import { RowStream } from './row-stream.ts';

/** A client that reads nothing for this long is disconnected, even if its connection is still open. */
const drainTimeoutMs = 60_000;
const heartbeatIntervalMs = 15_000;

export interface ChangeStreamContext {
  readonly signIn: Pick<Authenticator, 'isTokenStillValid'>;
  readonly rights: Authorizer;
  readonly rows: ClusterRows;
  readonly timers: Timers;
  /** Aborted when the client disconnects. */
  readonly signal: AbortSignal;
}

/** Streams until the client disconnects or its token is no longer valid. */
export async function sendChanges(
  response: ServerResponse,
  query: URLSearchParams,
  { caller, token }: AuthenticatedUser,
  { signIn, ...parts }: ChangeStreamContext,
): Promise<void> {
  const topics = parseTopics(query.get('topics') ?? '');
  const requested = query.get('namespace') ?? '';
  const namespace = requested === '' ? undefined : requested;
  if (namespace !== undefined) {
    const decisions = await Promise.all(
      topics.map((topic) => parts.rights.has(caller, listPermissionOf(topic), namespace)),
    );
    if (!decisions.includes(true)) {
      throw new ApiFailure(
        'Forbidden',
        `User "${caller.user}" cannot list any of the requested resources in the namespace "${namespace}"`,
      );
    }
  }
  const writer = new EventWriter(response, parts.signal);
  const isTokenStillValid = (): Promise<boolean> => signIn.isTokenStillValid(token);
  const send = (event: string): Promise<void> => writer.send(event);
  try {
    await new RowStream({ ...parts, caller, topics, namespace, isTokenStillValid, send }).run();
  } finally {
    writer.end();
  }
}

function parseTopics(text: string): readonly Topic[] {
  const names = text === '' ? allTopics : [...new Set(text.split(','))];
  const topics = allTopics.filter((topic) => names.includes(topic));
  if (topics.length === names.length) return topics;
  throw new ApiFailure(
    'BadRequest',
    `topics is "${text}"; it must be a comma-separated list of these values: ${allTopics.join(', ')}`,
  );
}

/** Writes Server-Sent Events to one browser, with heartbeats, and no faster than the browser reads them. */
class EventWriter {
  readonly #response: ServerResponse;
  readonly #closed: AbortSignal;
  readonly #heartbeat: NodeJS.Timeout;

  /** `closed` is aborted when the connection closes. */
  constructor(response: ServerResponse, closed: AbortSignal) {
    this.#response = response;
    this.#closed = closed;
    response.writeHead(200, {
      'content-type': 'text/event-stream; charset=utf-8',
      // Proxies would otherwise buffer the events.
      'x-accel-buffering': 'no',
    });
    response.write(': this stream never ends by itself\n\n');
    this.#heartbeat = setInterval(() => {
      if (!response.writableNeedDrain) response.write(': still here\n\n');
    }, heartbeatIntervalMs);
  }

  /** Resolves when the response can take more data. Rejects if the client has disconnected. */
  async send(data: string): Promise<void> {
    if (this.#response.write(`data: ${data}\n\n`)) return;
    const timeout = setTimeout(() => this.#response.destroy(), drainTimeoutMs);
    try {
      await once(this.#response, 'drain', { signal: this.#closed });
    } finally {
      clearTimeout(timeout);
    }
  }

  end(): void {
    clearInterval(this.#heartbeat);
    this.#response.end();
  }
}
