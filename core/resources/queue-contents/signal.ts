// The schema of a Signal in the data API: a request that gives a value to a `wait` step of a run. Like a TokenReview it
// can only be created, and the response says whether it counted. Signals from the broker have the same fields.
import { z } from 'zod';
import type { JsonText } from '#core/base/json-text.ts';
import { strictJson } from '#core/base/python-json.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import { count } from '../scalar-schemas.ts';
import { dataApiGroup, dataApiVersion } from './data-api-group.ts';

export const signalsResource = {
  group: dataApiGroup,
  version: dataApiVersion,
  plural: 'signals',
  kind: 'Signal',
} as const;

const text = () => z.string('must be text');
const name = () => text().min(1, 'is empty').max(1_024, 'is longer than 1024 characters');

const requestSchema = z.strictObject({
  workflow: name().describe('The name of the run, or the task id under which a Celery client started it.'),
  uid: name()
    .exactOptional()
    .describe('If set, the signal is refused if the run has another uid, because it was deleted and created again.'),
  signal: name().describe('The name after `wait` in the spec of the run.'),
  value: z
    .unknown()
    .meta({ 'x-kubernetes-preserve-unknown-fields': true })
    .exactOptional()
    .describe('The result of the step. The default is null.'),
  text: text()
    .exactOptional()
    .describe('Instead of value: the value as a person types it. It is read as JSON, unless the step waits for text.'),
  fail: name().exactOptional().describe('Instead of value: fails the step with SignalRejected and this message.'),
  note: text().exactOptional().describe('A comment that is stored with the name of the sender.'),
  item: z
    .array(count(), 'must be a list of indexes, such as [3]')
    .max(16)
    .exactOptional()
    .describe('For a step within maps: the index of its item in each, from 0, the outermost first.'),
  pass: z
    .int('must be an integer')
    .min(1, 'must be 1 or more')
    .exactOptional()
    .describe('For a step within repeat or retry: the pass that the signal is for. The default is the current one.'),
});

const receiptSchema = z.strictObject({
  outcome: z
    .enum(['Accepted', 'Duplicate'])
    .describe('Accepted if this signal counted. Duplicate if an equal one was accepted before.'),
  isEarly: z.boolean().describe('Whether the step is not due yet. The signal is kept until it is.'),
});

/** The fields of a Signal, without `apiVersion`, `kind` and `metadata`. */
export const signalSchema = requestSchema
  .extend({ status: receiptSchema.exactOptional().describe('In the response: what became of the signal.') })
  .describe('A signal for a `wait` step of a run. Kubernetes names its sender, who is shown in status.signals.');

export type SignalFields = z.output<typeof requestSchema>;
export type SignalReceipt = z.output<typeof receiptSchema>;

/** A valid request. The value is still JSON text, so that its numbers keep their digits. */
export type ParsedSignal = Omit<SignalFields, 'value'> & { readonly value?: JsonText };

/** Validates the fields of a request. The error names the field and the fix. */
export function parseSignal(fields: ReadonlyMap<string, JsonText>): Result<ParsedSignal, string> {
  const [notJson] = [...fields].find(([, each]) => strictJson(each) !== each) ?? [];
  if (notJson !== undefined) return fail(`${notJson} contains NaN or Infinity, which a signal cannot carry`);
  const given = [...fields].filter(([key, each]) => key !== 'value' && each !== 'null');
  const parsed = requestSchema.safeParse(Object.fromEntries(given.map(([key, each]) => [key, JSON.parse(each)])));
  if (!parsed.success) return fail(parsed.error.issues.slice(0, 3).map(describeIssue).join('; '));
  const { value: _, ...request } = parsed.data;
  const value = fields.get('value') === 'null' ? undefined : fields.get('value');
  if ([value, request.text, request.fail].filter((each) => each !== undefined).length > 1)
    return fail('a signal either has one value or fails the step; give only one of them');
  return ok(value === undefined ? request : { ...request, value });
}

function describeIssue(issue: z.core.$ZodIssue): string {
  return issue.code === 'unrecognized_keys'
    ? `a signal has no field ${issue.keys[0]?.slice(0, 64)}; its options are fail, note, item and pass`
    : `${issue.path.join('.')} ${issue.message}`;
}
