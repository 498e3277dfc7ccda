// The schema of the TaskQueue field with the optional `x-` arguments that the operator passes to RabbitMQ when it
// declares the queue.
import { z } from 'zod';

const name = () => z.string().max(255);
const amount = (min = 0) => z.int().min(min);
const useFieldMessage = (field: string) => `cannot be set as a queue argument: use spec.${field} instead`;
const alwaysInvalid = (): boolean => false;

/**
 * The arguments that RabbitMQ compares when a queue is redeclared. They are typed here, so that a mistake is rejected
 * at once.
 */
const knownArguments = z.object({
  'x-dead-letter-exchange': name()
    .exactOptional()
    .describe('The exchange that receives messages that expire, are rejected or overflow the queue.'),
  'x-dead-letter-routing-key': name()
    .exactOptional()
    .describe('The routing key of dead-lettered messages. The default is their own.'),
  'x-message-ttl': amount().exactOptional().describe('Milliseconds after which a waiting message is dropped.'),
  'x-expires': amount(1).exactOptional().describe('Milliseconds without use after which the queue is deleted.'),
  'x-max-length': amount().exactOptional().describe('The maximum number of waiting messages.'),
  'x-max-length-bytes': amount().exactOptional().describe('The maximum total size of waiting messages, in bytes.'),
  'x-overflow': z
    .enum(['drop-head', 'reject-publish', 'reject-publish-dlx'])
    .exactOptional()
    .describe('Whether a full queue drops its oldest message or refuses the new one.'),
  'x-delivery-limit': amount(-1)
    .exactOptional()
    .describe('Only for quorum queues: how often a message may be redelivered before it is dropped. -1: no limit.'),
  'x-single-active-consumer': z
    .boolean()
    .exactOptional()
    .describe(
      'If true, only one worker at a time receives messages. This does not apply to Celery workers if ' +
        'spec.perKey or spec.unique is set.',
    ),
  'x-queue-type': name()
    .refine(alwaysInvalid, useFieldMessage('queueType'))
    .exactOptional()
    .describe('Not allowed: use spec.queueType.'),
  'x-max-priority': z
    .int()
    .refine(alwaysInvalid, useFieldMessage('maxPriority'))
    .exactOptional()
    .describe('Not allowed: use spec.maxPriority.'),
});

/** The arguments with which a RabbitMQ queue is declared, under RabbitMQ's own names. */
export const queueArgumentsSchema = knownArguments
  .catchall(z.unknown().meta({ 'x-kubernetes-preserve-unknown-fields': true }))
  .meta({
    'x-kubernetes-validations': [
      { rule: '!has(self.x__dash__queue__dash__type)', message: `x-queue-type ${useFieldMessage('queueType')}` },
      { rule: '!has(self.x__dash__max__dash__priority)', message: `x-max-priority ${useFieldMessage('maxPriority')}` },
    ],
  })
  .describe(
    'Only for RabbitMQ: further arguments of the queue, if the operator has to create it. Write them as in queue_arguments of the Celery application, which must declare the same. Arguments that are not listed here are passed on unchecked.',
  );
