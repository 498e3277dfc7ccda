// Tells a canvas that an app has sent again with the same task id, which runs again, from a message that was only
// delivered twice, which must not.

/**
 * The header in which our clients name each call that sends a canvas. It equals the task id if the client has generated
 * that id.
 */
export const sendIdHeader = 'arpeggio_send_id';

/** Identifies the call that sent a canvas, as far as its message does. Both parts are digests. */
export interface SendId {
  /** Of the header `arpeggio_send_id`, or else of what the message contains. */
  readonly content: string;
  /** Of that header, or else of the message's delivery tag. Empty on RabbitMQ, whose messages have none. */
  readonly publication: string;
}

export interface Delivery {
  readonly taskId: string;
  readonly send: SendId;
  /** Whether an operator may already have stored a run for this very message. */
  readonly mayBeRedelivered: boolean;
}

/** The first run with a task id. */
export interface FirstRun {
  /** Undefined if the run does not record it, or if only its name is still remembered. */
  readonly send: SendId | undefined;
  readonly ageMs: number;
  readonly hasOutcome: boolean;
}

/** How long after a message an equal one may be its publish retry. By default Celery retries within a second. */
const publishRetryMs = 10_000;
const randomUuid = /^[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}$/;

export function encodeSendId({ content, publication }: SendId): string {
  return `${content}.${publication}`;
}

export function decodeSendId(text: string | undefined): SendId | undefined {
  const [content, publication] = text?.split('.') ?? [];
  return content === undefined || publication === undefined ? undefined : { content, publication };
}

/** Whether the broker has delivered the message of an earlier call again. */
export function isRedelivery({ send, mayBeRedelivered }: Delivery, earlier: SendId | undefined): boolean {
  if (earlier === undefined) return mayBeRedelivered;
  if (send.content !== earlier.content || send.publication !== earlier.publication) return false;
  return send.publication !== '' || mayBeRedelivered;
}

/**
 * Celery's publish retry looks like a second call with equal arguments. A message counts as one only if Celery may have
 * generated its id, and if the caller cannot have seen the first run end.
 */
export function isPublishRetry({ taskId, send }: Delivery, first: FirstRun): boolean {
  const isEqual = send.content === first.send?.content;
  return isEqual && randomUuid.test(taskId) && !first.hasOutcome && first.ageMs < publishRetryMs;
}
