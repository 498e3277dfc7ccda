// The `continue` parameter of a list says where the previous page ended.

import { fieldsOf, jsonIn } from '#core/base/json-fields.ts';
import { ApiFailure } from './api-failure.ts';

export function encodeToken(position: object): string {
  return Buffer.from(JSON.stringify(position)).toString('base64url');
}

/** A client may send any text, so the caller has to check each field. */
export function decodeToken(text: string): object {
  return fieldsOf(jsonIn(Buffer.from(text, 'base64url').toString()));
}

export function invalidToken(): ApiFailure {
  return new ApiFailure('BadRequest', 'the continue token is invalid; use one that this API returned');
}
