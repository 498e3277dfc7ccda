// Re-exports the error that the handlers of the data API throw to respond with a Kubernetes failure `Status`, such as
// `NotFound`.

export { ApiFailure, type FailureReason } from '#io/kube/api-failure.ts';
