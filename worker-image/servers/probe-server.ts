// Connects to a server of the pod, and repeats its probe as the kubelet runs it. Nothing here rejects.
import { once } from 'node:events';
import { get as httpGet, type IncomingMessage } from 'node:http';
import { connect as connectHttp2 } from 'node:http2';
import { get as httpsGet } from 'node:https';
import { connect } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { serverHost as host, serverTimes, type ServerCheck } from '#core/pools/server-checks.ts';

export async function refusesConnections({ port }: ServerCheck): Promise<boolean> {
  return open(port, AbortSignal.timeout(serverTimes.connectMs)).then(
    () => false,
    (error: unknown) => (error as NodeJS.ErrnoException).code === 'ECONNREFUSED',
  );
}

export async function passesProbe({ port, timeoutSeconds, httpGet: http, grpc }: ServerCheck): Promise<boolean> {
  const signal = AbortSignal.timeout(timeoutSeconds * 1_000);
  try {
    if (http !== undefined) return await answersHttp(port, http, signal);
    if (grpc !== undefined) return await isServingGrpc(port, grpc.service, signal);
    await open(port, signal);
    return true;
  } catch {
    return false;
  }
}

async function open(port: number, signal: AbortSignal): Promise<void> {
  const socket = connect({ host, port }).on('error', () => undefined);
  await once(socket, 'connect', { signal }).finally(() => socket.destroy());
}

async function answersHttp(
  port: number,
  { path, isTls, headers }: NonNullable<ServerCheck['httpGet']>,
  signal: AbortSignal,
): Promise<boolean> {
  const options = { host, port, path, headers, signal, agent: false, rejectUnauthorized: false };
  const request = (isTls ? httpsGet(options) : httpGet(options)).on('error', () => undefined);
  const [response] = (await once(request, 'response')) as [IncomingMessage];
  const { statusCode = 0 } = response.resume();
  return statusCode >= 200 && statusCode < 400;
}

/** A gRPC message is a zero, its length in four bytes, and its fields. This one has the status SERVING. */
const serving = Buffer.from([0, 0, 0, 0, 2, 0x08, 1]);

async function isServingGrpc(port: number, service: string, signal: AbortSignal): Promise<boolean> {
  const name = Buffer.from(service);
  const length = name.length < 128 ? [name.length] : [(name.length % 128) + 128, name.length >> 7];
  const message = Buffer.from([0, 0, 0, 0, 0, 0x0a, ...length, ...name]);
  message.writeUInt32BE(message.length - 5, 1);
  const session = connectHttp2(`http://${host}:${port}`).on('error', () => undefined);
  const headers = { ':method': 'POST', ':path': '/grpc.health.v1.Health/Check', 'content-type': 'application/grpc' };
  const stream = session.request({ ...headers, te: 'trailers' }, { signal }).end(message);
  return serving.equals(await buffer(stream).finally(() => session.destroy()));
}
