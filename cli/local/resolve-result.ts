import type { JsonText } from '#core/base/json-text.ts';
import { toRunStateText } from '#core/celery/values/large-value.ts';
import { resolveReferences } from '#core/celery/values/list-parts.ts';
import type { StoredResult } from '#core/celery/results/result-meta.ts';
import { storedValueAsJson } from '#worker/tasks/values/tensors.ts';
import { Unusable } from '../exit-code.ts';
import type { LocalEngine } from './local-engine.ts';

/**
 * Returns the complete result of a local run as JSON. The stored result has only references to large values and long
 * lists, which this replaces with their contents.
 */
export async function resolveRunResult(
  { resultText, isReference }: StoredResult,
  uid: string,
  { values, joins }: Pick<LocalEngine, 'values' | 'joins'>,
): Promise<JsonText> {
  // A task's result is flagged as a reference by `isReference`. In the lists that the engine builds, references are
  // already marked.
  const kept = isReference ? toRunStateText(resultText, true) : resultText;
  try {
    return await resolveReferences(kept, {
      kept: async (fields) => (await joins.readRetained(uid, fields)).map((text) => text ?? ('null' as JsonText)),
      stored: async ({ url }) => {
        const [run = '', digest = ''] = url.split('/').slice(-2);
        return storedValueAsJson((await values.get({ run, digest })) ?? Buffer.from('null'));
      },
    });
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    throw new Unusable(
      'the Workflow succeeded, but its result is too long to be shown; end it with a task that saves it',
    );
  }
}
