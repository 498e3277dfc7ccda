import type { Redis } from 'ioredis';

/**
 * Makes a Redis client send the commands of one event loop iteration in one socket write, because a system call costs
 * client and server more than a small command does. The first command is sent immediately, so a lone one never waits.
 */
export function coalesceWrites(client: Redis): void {
  const send = client.sendCommand.bind(client);
  let corked: Redis['stream'] | undefined;
  const flush = (): void => {
    corked?.uncork();
    corked = undefined;
  };
  client.sendCommand = (command, stream) => {
    const reply = send(command, stream);
    if (corked === undefined) {
      corked = client.stream;
      corked.cork();
      setImmediate(flush);
    }
    return reply;
  };
}
