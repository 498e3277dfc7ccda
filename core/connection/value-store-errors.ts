// Classifies the errors of an S3-compatible value store as permanent or transient, and has the advice that users see
// for each. The Python launcher gets the same tables through generated code.

const full = 'it is full: enlarge it, or delete Workflows that have ended';
const otherRegion = "name the bucket's region in the key values, with ?region=";
const closed = 'AWS has closed the account or the bucket; ask its support';

/** Advice for each error code of an object store, up to the code's first dot. */
export const storeErrorAdvice: Readonly<Record<string, string>> = {
  NoSuchBucket: 'make the bucket, or name another one in the key values',
  AccessDenied:
    "let the account get, put, list and delete the objects below the prefix of the key values, and use the bucket's KMS key if it has one",
  InvalidAccessKeyId: 'see to the key valuesAccessKey, and to the region or endpoint in the key values',
  SignatureDoesNotMatch: 'see to the key valuesSecretKey',
  RequestTimeTooSkewed: 'the clocks of this machine and of the store differ by more than 15 minutes',
  AuthorizationHeaderMalformed: otherRegion,
  PermanentRedirect: otherRegion,
  IllegalLocationConstraintException: otherRegion,
  TemporaryRedirect: `a new bucket needs time; if this lasts, ${otherRegion}`,
  ExpiredToken: "the keys of the pod's identity have expired: see to the clock of its node",
  InvalidToken: "the pod's identity is not valid in this region: see to ?region= in the key values",
  InvalidObjectState: 'the value was archived: let no lifecycle rule archive the objects below the prefix',
  AllAccessDisabled: closed,
  AccountProblem: closed,
  KMS: "enable the bucket's KMS key, and let the account use it",
  XMinioStorageFull: full,
  XMinioAdminBucketQuotaExceeded: full,
  QuotaExceeded: full,
};

/** The message for a value that is missing from the store. */
export const missingValueMessage =
  'is not there any more: a person or a lifecycle rule deleted it; create the Workflow again';

/** Advice for all other codes: for failures of the store itself, and for requests that it rejects. */
export const fallbackStoreAdvice = {
  ofStore: 'it is overloaded or broken, or the network to it is slow',
  ofRequest: 'see to the key values of the connection, and to the rights of its account',
} as const;

/** Codes that come with a 3xx or 4xx status although a retry may succeed. */
export const transientErrorCodes: readonly string[] = [
  'RequestTimeout',
  'IncompleteBody',
  'OperationAborted',
  'TemporaryRedirect',
  'KMS.ThrottlingException',
];

/**
 * Returns the advice for an error, and whether it is permanent (`isRefusal`). `failure_of` in the launcher's
 * `object_store.py` must decide in the same way.
 */
export function classifyStoreError(
  status: number,
  code = '',
): { readonly wayOut: string; readonly isRefusal: boolean } {
  const isRefusal = status < 500 && status !== 408 && status !== 429 && !transientErrorCodes.includes(code);
  const name = isRefusal ? code.replace(/\..*/, '') : code;
  const known = Object.hasOwn(storeErrorAdvice, name) ? storeErrorAdvice[name] : undefined;
  return { wayOut: known ?? fallbackStoreAdvice[isRefusal ? 'ofRequest' : 'ofStore'], isRefusal };
}

/**
 * Part of the error of a task whose worker did not find the results that a range refers to. The operator matches this
 * exact text.
 */
export const missingResultsMessage = 'results of its list are not in the Redis of the run';

export const unavailableArgumentMessage = 'an argument cannot be had';
export const binaryNeedsStoreMessage =
  'its step has binary, and the connection of this worker has no value store; add the key values to the Secret of the connection, or remove binary';
