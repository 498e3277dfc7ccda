// A small RPC server on a Unix socket, through which the Python processes of a local run call this process. Each
// request and each reply is one line of JSON. The client is `python/arpeggio_local/link.py`.
import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import { errorText } from '#core/base/error-text.ts';

/** The fields that every request has. `ask` names the handler. */
export interface PythonRequest {
  readonly ask: string;
  /** The process that runs the task, even if the request comes from a process that the task has forked. */
  readonly pid: number;
}

/** The handler for each request name. A handler may take arbitrarily long. A request without a handler gets null. */
export type RequestHandlers = Readonly<Record<string, (request: never) => unknown>>;

/** Starts the server, and resolves to a function that closes it. */
export async function openLinkServer(path: string, answers: RequestHandlers): Promise<() => void> {
  const sockets = new Set<Socket>();
  const server = createServer((socket) => {
    sockets.add(socket);
    // Socket errors are ignored, because a process may be killed in the middle of a request.
    socket.on('error', () => undefined).on('close', () => sockets.delete(socket));
    let line = '';
    socket.setEncoding('utf8').on('data', (part: string) => {
      line += part;
      // A client sends no further request before it has the reply, so a chunk that ends in a newline completes exactly
      // one request.
      if (!part.endsWith('\n')) return;
      void replyTo(line, answers).then((reply) => socket.write(`${reply}\n`));
      line = '';
    });
  });
  await once(server.listen(path), 'listening');
  return () => {
    server.close();
    for (const socket of sockets) socket.destroy();
  };
}

async function replyTo(line: string, answers: RequestHandlers): Promise<string> {
  try {
    const request = JSON.parse(line) as PythonRequest;
    return JSON.stringify({ answer: await answers[request.ask]?.(request as never) });
  } catch (error) {
    return JSON.stringify({ error: errorText(error) });
  }
}
