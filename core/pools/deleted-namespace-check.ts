// What the operator and both kinds of worker agree on, so that a draining worker exits when its namespace is deleted.

export const deletedNamespaceCheck = {
  /** The pod's UID follows. */
  path: '/namespace-of-pod/',
  /** Only this body makes the worker exit. After any other, or none, its drain continues. */
  answer: 'deleted',
  intervalMs: 3_000,
} as const;
