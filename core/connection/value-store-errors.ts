// Classifies the errors of an S3-compatible value store as permanent or transient, and has the advice that users see
// for each. The Python launcher gets the same tables through generated code.

const full = 'the store is full: increase its capacity, or delete finished Workflows';
const otherRegion = "add the bucket's region as ?region= to the values key of the connection Secret";
const closed = 'AWS has disabled the account or the bucket; contact AWS support';

/** Advice for each error code of an object store, up to the code's first dot. */
export const storeErrorAdvice: Readonly<Record<string, string>> = {
  NoSuchBucket: 'create the bucket, or set another one in the values key of the connection Secret',
  AccessDenied:
    'allow the account to get, put, list and delete objects under the prefix in the values key of the ' +
    "connection Secret, and to use the bucket's KMS key if it has one",
  InvalidAccessKeyId:
    'check the key valuesAccessKey of the connection Secret, and the region or endpoint in its values key',
  SignatureDoesNotMatch: 'check the key valuesSecretKey of the connection Secret',
  RequestTimeTooSkewed: 'the clocks of this machine and of the store differ by more than 15 minutes',
  AuthorizationHeaderMalformed: otherRegion,
  PermanentRedirect: otherRegion,
  IllegalLocationConstraintException: otherRegion,
  TemporaryRedirect: `a new bucket takes time to become available; if this persists, ${otherRegion}`,
  ExpiredToken: "the pod's temporary credentials have expired: check the clock of its node",
  InvalidToken:
    "the pod's credentials are not valid in this region: check ?region= in the values key of the connection Secret",
  InvalidObjectState:
    'the value was archived: exclude the objects under the prefix from lifecycle rules that archive them',
  AllAccessDisabled: closed,
  AccountProblem: closed,
  KMS: "enable the bucket's KMS key, and allow the account to use it",
  XMinioStorageFull: full,
  XMinioAdminBucketQuotaExceeded: full,
  QuotaExceeded: full,
};

/** The message for a value that is missing from the store. */
export const missingValueMessage =
  'is not there any more: a person or a lifecycle rule deleted it; create the Workflow again';

/** Advice for all other codes: for failures of the store itself, and for requests that it rejects. */
export const fallbackStoreAdvice = {
  ofStore: 'the store is overloaded or failing, or the network to it is slow',
  ofRequest: 'check the values key of the connection Secret, and the permissions of its account',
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

export const unavailableArgumentMessage = 'an argument could not be loaded';
export const registerTypeAdvice: string =
  'return plain values, such as str() of a path or asdict() of a dataclass, or register the type with ' +
  'kombu.utils.json.register_type in each app that sends or receives it';

export const binaryNeedsStoreMessage =
  "the step has `binary: true`, so its result must be written to an object store or volume, but this worker's " +
  'connection Secret names none; add the values key to that Secret, or remove `binary: true` from the step';
