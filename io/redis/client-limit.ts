// Recognizes a Redis at its `maxclients`. It writes one error to a new connection, or nothing with TLS, and closes it.
import type { Redis } from 'ioredis';

export const clientLimitError = /max number of clients/;

/**
 * Makes the client emit that error. ioredis writes each command of its handshake separately, so the second would fail
 * with EPIPE before the error is read. It also drops the errors of a handshake whose connection has closed.
 */
export function reportClientLimit(client: Redis): void {
  const send = client.sendCommand.bind(client);
  client.sendCommand = (command, pipeline) => {
    if (client.status === 'connect') {
      const { stream } = client;
      stream.cork();
      process.nextTick(() => stream.uncork());
      command.promise.catch((error: unknown) => clientLimitError.test(String(error)) && client.emit('error', error));
    }
    return send(command, pipeline);
  };
}
