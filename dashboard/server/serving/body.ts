import type { IncomingMessage } from 'node:http';
import { readBody } from '#io/http-body.ts';
import { ApiFailure } from '#io/kube/api-failure.ts';

/** The API server takes objects of about 1.5 MB. */
const mostBytes = 2 * 1024 * 1024;

/** Reads the body of a request. Throws `BadRequest` as soon as it is too long. */
export async function bodyOf(request: IncomingMessage): Promise<string> {
  const tooLong = (): Error => new ApiFailure('BadRequest', `the body has more than ${mostBytes} bytes`);
  return (await readBody(request, mostBytes, tooLong)).toString();
}
