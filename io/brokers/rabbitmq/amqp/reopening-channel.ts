// An AMQP confirm channel that reopens on demand after it was closed. RabbitMQ closes a channel on any error, such as a
// check for a missing queue, while the connection stays open.
import type { ConfirmChannel } from 'amqplib';
import { backoffMs } from '#core/base/backoff.ts';
import { processTimers, abortableSleep } from '../../../process-timers.ts';
import { closeAmqp } from './close-amqp.ts';
import type { ReconnectingConnection } from './reconnecting-connection.ts';

const BACKOFF = { baseMs: 50, capMs: 2_000 };

/** Prepares a channel that was just opened. */
export type ChannelSetup = (channel: ConfirmChannel) => Promise<unknown>;

/** Opens its channel on first use, and runs `setup` on each new one. */
export class ReopeningChannel {
  readonly #connection: ReconnectingConnection;
  readonly #setup: ChannelSetup;
  #current: Promise<ConfirmChannel> | undefined;

  constructor(connection: ReconnectingConnection, setup: ChannelSetup = () => Promise.resolve()) {
    this.#connection = connection;
    this.#setup = setup;
  }

  /** Reopens a channel whenever it closes, until the caller closes it. */
  static keepOpen(connection: ReconnectingConnection, setup: ChannelSetup): { close(): Promise<void> } {
    const end = new AbortController();
    const live = new ReopeningChannel(connection, setup);
    void live.#reopenUntil(end.signal);
    return {
      close: () => {
        end.abort();
        return live.close();
      },
    };
  }

  /** Returns the open channel, and opens one if there is none. Publications on it are confirmed. */
  get(): Promise<ConfirmChannel> {
    return (this.#current ??= this.#open());
  }

  /** Resolves when the server has received all that was sent on this channel, or is unreachable. */
  async close(): Promise<void> {
    const channel = await this.#current?.catch(() => undefined);
    if (channel !== undefined) await closeAmqp(channel);
  }

  async #open(): Promise<ConfirmChannel> {
    const forget = (): void => {
      this.#current = undefined;
    };
    let channel: ConfirmChannel | undefined;
    try {
      const model = await this.#connection.model();
      channel = await model.createConfirmChannel();
      // Without a listener, an error of the channel would end the process.
      channel.on('error', forget);
      channel.on('close', forget);
      await this.#setup(channel);
      return channel;
    } catch (error) {
      forget();
      if (channel !== undefined) await closeAmqp(channel);
      throw error;
    }
  }

  async #reopenUntil(end: AbortSignal): Promise<void> {
    for (let failures = 1; !end.aborted && !this.#connection.isClosed; failures += 1) {
      try {
        const channel = await this.get();
        failures = 0;
        await new Promise<void>((resolve) => channel.once('close', () => resolve()));
      } catch {
        // The connection reports why it is broken, and `setup` may report what it could not do.
      }
      await abortableSleep(processTimers, backoffMs(BACKOFF, failures, processTimers.random()), end).catch(
        () => undefined,
      );
    }
  }
}
