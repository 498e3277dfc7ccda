import { fail } from '../base/result.ts';

/**
 * Why an external message, signature or result could not be decoded. `message` names the field, and never contains a
 * value that a user passed.
 */
export interface DecodeError {
  readonly code: DecodeErrorCode;
  readonly message: string;
}

export type DecodeErrorCode =
  | 'NotJson'
  | 'TooLarge'
  | 'UnsupportedContentType'
  | 'UnsupportedCompression'
  | 'MissingHeader'
  | 'MalformedHeader'
  | 'MalformedBody'
  | 'MalformedSignature'
  | 'MalformedResult';

export function malformed(code: DecodeErrorCode, message: string): { readonly ok: false; readonly error: DecodeError } {
  return fail({ code, message });
}
