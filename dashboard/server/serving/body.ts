// Reads the body of an HTTP request to the dashboard's server, up to a size limit.
import type { IncomingMessage } from 'node:http';
import { readBody } from '#io/http-body.ts';
import { ApiFailure } from '#io/kube/api-failure.ts';

/** The API server accepts objects of up to about 1.5 MB. */
const maxBodyBytes = 2 * 1024 * 1024;

/** Throws `BadRequest` as soon as the body exceeds the limit. */
export async function readRequestBody(request: IncomingMessage): Promise<string> {
  const tooLong = (): Error => new ApiFailure('BadRequest', `the request body is larger than ${maxBodyBytes} bytes`);
  return (await readBody(request, maxBodyBytes, tooLong)).toString();
}
