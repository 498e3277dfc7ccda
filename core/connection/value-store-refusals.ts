const full = 'it is full: enlarge it, or delete Workflows that have ended';

/** What a person can do about an error of an object store, by its code. */
export const refusalsOfStores: Readonly<Record<string, string>> = {
  NoSuchBucket: 'make the bucket, or name another one in the key values',
  AccessDenied: 'let the account get, put, list and delete the objects below the prefix of the key values',
  InvalidAccessKeyId: 'see to the key valuesAccessKey',
  SignatureDoesNotMatch: 'see to the key valuesSecretKey',
  RequestTimeTooSkewed: 'the clocks of this machine and of the store differ by more than 15 minutes',
  AuthorizationHeaderMalformed: 'name its region in the key values, with ?region=',
  XMinioStorageFull: full,
  XMinioAdminBucketQuotaExceeded: full,
  QuotaExceeded: full,
};

/** About a value that is not in its place. */
export const goneValue = 'is not there any more: a person or a lifecycle rule deleted it; create the Workflow again';

/** For other codes: of failures of the store itself, and of requests that it refuses. */
export const otherRefusals = {
  ofStore: 'it is overloaded or broken, and its own log tells more',
  ofRequest: 'see to the keys values, valuesAccessKey and valuesSecretKey of the connection',
} as const;
