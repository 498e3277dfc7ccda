// Sends one signed request to an object store, and reads its response: whole, or as a byte range of a larger buffer.
import { request as requestHttp, type IncomingMessage, type RequestOptions } from 'node:http';
import { request as requestHttps } from 'node:https';
import { finished } from 'node:stream/promises';
import { limits } from '#core/base/limits.ts';
import { readBody } from '../../http-body.ts';
import { failOnSilence } from '../../silence-watch.ts';

/** A server that sends nothing for this long counts as unreachable. */
export const IDLE_TIMEOUT_MS = 30_000;

export interface SignedRequest {
  readonly url: URL;
  readonly settings: Pick<RequestOptions, 'method' | 'agent'>;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Buffer | undefined;
}

export interface S3Response {
  readonly status: number;
  readonly body: Buffer;
}

export async function sendRequest(request: SignedRequest): Promise<S3Response> {
  const response = await responseTo(request);
  const body = await readBody(response, limits.largeValueBytes, () => new Error('the response is too large'));
  return { status: response.statusCode ?? 0, body };
}

/** Fills `content` from `start` up to but excluding `end`. False if the store responds with anything but that range. */
export async function readRange(request: SignedRequest, content: Buffer, start: number, end: number): Promise<boolean> {
  const range = `${start}-${end - 1}`;
  const response = await responseTo({ ...request, headers: { ...request.headers, range: `bytes=${range}` } });
  if (response.statusCode !== 206 || response.headers['content-range'] !== `bytes ${range}/${content.length}`) {
    response.destroy();
    return false;
  }
  const target = content.subarray(start, end);
  let filled = 0;
  // An async iterator would first join the chunks that have arrived together.
  response.on('data', (chunk: Buffer) => {
    filled += chunk.copy(target, filled);
    // Frees the chunk now. V8 would otherwise collect the whole heap to find it.
    if (chunk.length === chunk.buffer.byteLength) (chunk.buffer as ArrayBuffer).transfer(0);
  });
  await finished(response);
  return filled === target.length;
}

/** The server may have closed a kept connection just now. Every request is idempotent, so it is then sent again. */
function responseTo(signed: SignedRequest): Promise<IncomingMessage> {
  const { url, settings, headers, body } = signed;
  return new Promise((resolve, reject) => {
    const send = url.protocol === 'https:' ? requestHttps : requestHttp;
    const request = send(url, { ...settings, headers }, resolve);
    let hasResponse = false;
    request.once('response', () => (hasResponse = true));
    failOnSilence(request, IDLE_TIMEOUT_MS);
    request.on('error', (error: NodeJS.ErrnoException) => {
      const wasClosed = request.reusedSocket && !hasResponse && ['ECONNRESET', 'EPIPE'].includes(error.code ?? '');
      if (wasClosed) resolve(responseTo(signed));
      else reject(error);
    });
    request.end(body);
  });
}
