/** Whether a value is an Error, even one from another realm such as a test runner's, which `instanceof` would miss. */
export function isError(value: unknown): value is Error {
  return value instanceof Error || Object.prototype.toString.call(value) === '[object Error]';
}
