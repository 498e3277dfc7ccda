// Writes a stream of Server-Sent Events to one browser, with heartbeats and backpressure. The dashboard's
// `/api/changes` endpoint uses it.
import { once } from 'node:events';
import type { ServerResponse } from 'node:http';

/** A client that reads nothing for this long is disconnected, even if its connection is still open. */
const drainTimeoutMs = 60_000;
const heartbeatIntervalMs = 15_000;

/** Writes events no faster than the client reads them. */
export class EventWriter {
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
