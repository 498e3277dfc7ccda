/**
 * The type of a Kubernetes object as the operator builds it for an apply: the shape of the client library's class `T`,
 * as read-only plain data. Timestamps are excluded, because the operator sets none.
 */
export type Desired<T> = T extends Date
  ? never
  : T extends readonly (infer Item)[]
    ? readonly Desired<Item>[]
    : T extends object
      ? { readonly [Key in keyof T]: Desired<T[Key]> }
      : T;
