// When a Celery client calls a WorkflowTemplate by name, this stores the headers of the call in an annotation of the
// Workflow, and reads them back.
import { z } from 'zod';
import { isPythonJson } from '#core/base/python-json.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import type { TemplateCaller } from '#core/runs/canvas/sent-options.ts';
import type { KubeObject } from '#io/kube/object.ts';

/** The value is base64, so that `kubectl describe` does not print a token that a header contains. */
const headersAnnotation = 'arpeggio.dev/celery-headers';
const headersSchema = z.record(z.string(), z.string().refine(isPythonJson));

/** Adds the headers of the client's call to the Workflow. */
export function withCaller(workflow: KubeObject, { headers }: TemplateCaller): KubeObject {
  if (headers === undefined) return workflow;
  const { metadata } = workflow;
  const text = Buffer.from(JSON.stringify(headers)).toString('base64');
  return {
    ...workflow,
    metadata: { ...metadata, annotations: { ...metadata.annotations, [headersAnnotation]: text } },
  };
}

/** Inverse of `withCaller`. The error is the message for a condition. */
export function callerOf({ metadata }: KubeObject): Result<TemplateCaller, string> {
  const text = metadata.annotations?.[headersAnnotation];
  if (text === undefined) return ok({});
  try {
    const headers = headersSchema.parse(JSON.parse(Buffer.from(text, 'base64').toString()));
    return ok({ headers } as TemplateCaller);
  } catch {
    return fail(
      `the annotation ${headersAnnotation} cannot be parsed; call the WorkflowTemplate again from the client`,
    );
  }
}
