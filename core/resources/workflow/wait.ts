// The schemas of the fields of a `wait` element, which waits for a signal and returns its value.

import { z } from 'zod';
import { type ParameterType, jsonTypes } from '#core/resources/templates/parameters.ts';

const maxChoices = 100;
const maxGroups = 32;

export interface WaitSpec {
  /** The name of the signal. Unique among the waits of a run. */
  readonly wait?: string;
  readonly type?: ParameterType;
  readonly enum?: readonly unknown[];
  readonly groups?: readonly string[];
  readonly verifiedOnly?: boolean;
  readonly keepSignal?: boolean;
}

/** `wait`, and the fields that are valid only next to it. Its `waitLimit` is among the fields of a task. */
export const waitFields = {
  wait: z
    .string('must be text')
    .max(253, 'is longer than 253 characters')
    .regex(/^[A-Za-z0-9_][A-Za-z0-9_.-]*$/, 'is not a valid signal name: only letters, digits, _, . and - are allowed')
    .exactOptional()
    .describe(
      'The name of a signal to wait for. The value of the signal is the result of this element. After ' +
        '`waitLimit`, it fails with WaitLimitExceeded.',
    ),
  type: z
    .enum(jsonTypes, `must be one of ${jsonTypes.join(', ')}`)
    .exactOptional()
    .describe('With wait: the type of the value. If unset, any JSON is accepted, including null.'),
  enum: z
    .array(z.unknown().meta({ 'x-kubernetes-preserve-unknown-fields': true }), 'must be a list')
    .min(1, 'is empty; leave it out to accept every value')
    .max(maxChoices, `has more than ${maxChoices} entries`)
    .exactOptional()
    .describe('With wait: the allowed values. Needs `type`.'),
  groups: z
    .array(z.string('must be text').max(253, 'is longer than 253 characters'), 'must be a list of names')
    .min(1, 'is empty; leave it out to accept every sender')
    .max(maxGroups, `has more than ${maxGroups} entries`)
    .exactOptional()
    .describe('With wait: who may signal. The sender must be verified, and in one of these Kubernetes groups.'),
  verifiedOnly: z
    .boolean('must be true or false')
    .exactOptional()
    .describe('With wait: refuse unverified senders. A signal that comes through the broker is unverified.'),
  keepSignal: z
    .boolean('must be true or false')
    .exactOptional()
    .describe(
      'With wait: retries keep an unused signal. Set it for a webhook, which does not send again, but not for an approval.',
    ),
} as const;
