// Limits the size of replies from Redis, so that a broken or hostile server cannot exhaust the memory of the process.
import type { Redis } from 'ioredis';

/** A server's reply does not end, or is larger than the client can hold. */
export class ReplyTooLong extends Error {
  override readonly name = 'ReplyTooLong';
  readonly code = 'EREPLYTOOLONG';
}

/**
 * Closes a client's connection when one reply or pub/sub message exceeds `maxBytes`. The parser would otherwise buffer
 * any amount of data until the reply is complete.
 */
export function limitReplySize(client: Redis, maxBytes: number): void {
  let bytes = 0;
  let oldestCommand: unknown;
  const resetCount = (): void => {
    bytes = 0;
  };
  // A listener for `message` would make the client turn every message into text.
  for (const event of ['messageBuffer', 'pmessageBuffer']) client.on(event, resetCount);
  client.on('connect', () => {
    resetCount();
    const { stream } = client;
    // One of these listeners runs before the client's parser, the other after it. If the oldest pending command differs
    // between them, it got its reply.
    stream.prependListener('data', () => {
      oldestCommand = client.commandQueue.peekFront();
    });
    stream.on('data', (part: Buffer) => {
      if (client.commandQueue.peekFront() !== oldestCommand) resetCount();
      bytes += part.length;
      if (bytes <= maxBytes) return;
      stream.destroy(new ReplyTooLong(`the server sent a reply larger than ${maxBytes} bytes`));
    });
  });
}
