// The schema of the stored form of a canvas that a Celery client sent: a `Canvas` of core/runs/canvas, with only the
// fields that the conversion from Celery sets. Any author of a Workflow can write one, and its strings are copied into
// task messages verbatim, so everything is validated.
import { z } from 'zod';
import { isPythonJson } from '#core/base/python-json.ts';
import { mapFailuresSchema, maxFailuresSchema } from '../workflow/max-failures.ts';

const json = z.string().refine(isPythonJson);
const jsonFrom = (bracket: string) => json.refine((text) => text.startsWith(bracket));
const headers = z.record(z.string(), json).optional();
const id = z.string().min(1);
const ids = z.array(id.nullable()).optional();
const origin = { rootId: id.optional(), parentId: id.optional() };
const optionalInteger = z.int().optional();

const maxFailures = maxFailuresSchema();

const commonFields = () => ({
  name: z.string().optional(),
  dependsOn: z.array(z.string()).min(1).optional(),
  onFailure: z.literal('Fail'),
  link: z.array(element),
  linkError: z.array(element),
});

const bodyCall = z.strictObject({
  id: id.optional(),
  task: z.string(),
  args: z.array(json),
  kwargs: jsonFrom('{'),
  asChordError: z.boolean(),
});

const taskFields = {
  kind: z.literal('Task'),
  task: z.string(),
  args: z.array(json),
  kwargs: jsonFrom('{'),
  immutable: z.boolean(),
  queue: z.string().optional(),

  priority: optionalInteger,
  countdownMs: optionalInteger,
  etaMs: optionalInteger,
  timeLimitMs: optionalInteger,
  softTimeLimitMs: optionalInteger,
  cache: z.strictObject({ ttlMs: z.int(), version: z.string(), sameImage: z.boolean().optional() }).optional(),
  retry: z
    .strictObject({
      maxRetries: z.int(),
      backoffMs: z.int(),
      maxBackoffMs: z.int(),
      jitter: z.boolean(),
      for: z.array(z.string()).optional(),
      when: z.string().optional(),
      escalateTo: z.string().optional(),
      onLost: z.enum(['Retry', 'Fail']),
    })
    .optional(),
  expires: z.union([z.strictObject({ afterMs: z.int() }), z.strictObject({ atMs: z.int() })]).optional(),
  sent: z
    .strictObject({
      id: id.optional(),
      ...origin,
      headers,
      priority: z.int().min(10).max(255).optional(),
      inPlaceOf: bodyCall.optional(),
    })
    .optional(),
  byMember: z
    .strictObject({
      args: z.array(jsonFrom('[')).optional(),
      kwargs: z.array(jsonFrom('{')).optional(),
      ids,
      rootIds: ids,
      parentIds: ids,
      headers: z.record(z.string(), z.array(json.nullable())).optional(),
    })
    .optional(),
};

const element: z.ZodType = z.lazy(() =>
  z.discriminatedUnion('kind', [
    z.strictObject({ ...commonFields(), ...taskFields }),
    z.strictObject({ ...commonFields(), kind: z.enum(['Chain', 'Group']), members: z.array(element), maxFailures }),
    z.strictObject({
      ...commonFields(),
      kind: z.literal('Chord'),
      header: z.array(element),
      body: element,
      maxFailures,
    }),
    z.strictObject({
      ...commonFields(),
      kind: z.literal('Map'),
      each: element,
      over: z.discriminatedUnion('from', [
        z.strictObject({ from: z.literal('Input') }),
        z.strictObject({ from: z.literal('List'), items: z.array(json) }),
        z.strictObject({ from: z.literal('Range'), start: z.literal(0), stop: z.int().min(0), step: z.literal(1) }),
      ]),
      unpack: z.boolean(),

      chunk: optionalInteger,
      batch: optionalInteger,
      maxParallel: optionalInteger,
      maxFailures: mapFailuresSchema(),
      isFolded: z.literal(true).optional(),
    }),
  ]),
);

const emptyList = z.array(z.never());

export const storedCanvasSchema = z.strictObject({
  format: z.int().min(1),
  root: element,
  finally: z
    .array(z.strictObject({ ...commonFields(), ...taskFields, link: emptyList, linkError: emptyList }))
    .optional(),
  sent: z.strictObject({ id, ...origin, headers, asCelery: z.literal(true).optional() }),
});
