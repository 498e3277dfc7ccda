// The `kubectl arpeggio pull` command: saves the spec of a run and the results of its successful tasks to a file, from
// which `arpeggio run --from` continues the run locally.
import { closeSync, fchmodSync, fstatSync, openSync, writeFileSync } from 'node:fs';
import { stringifyKeepingNumbers } from '#core/base/python-json.ts';
import { urlKey } from '#core/celery/values/large-value.ts';
import { apiVersion } from '#core/resources/api-group.ts';
import { mutableSpecKeys } from '#core/resources/workflow/workflow.ts';
import { pluralize } from '#core/reports/why/why.ts';
import { Unusable } from '../../exit-code.ts';
import { serializePulledRun, type PulledResult } from '../../local/pulled-run.ts';
import { fieldsOf } from '../../manifest/manifest.ts';
import { textOption, type Invocation } from '../invocation.ts';
import { findWorkflow } from '../find-objects.ts';
import { pluginExitCodes } from '../plugin-exit-codes.ts';
import { taskPages, type WorkflowTask } from './read-run.ts';
import { readResults, type StoredResult } from './stored-result.ts';
import { unsealRun } from './sealed-runs.ts';

/** Bounds the plugin's memory and the file, because each result may have 64,000 characters. */
const maxResults = 5_000;

export async function pullRun(call: Invocation): Promise<number> {
  const workflow = await unsealRun(call.cluster, await findWorkflow(call, call.words[0] ?? '@latest'));
  const { name, labels } = workflow.metadata;
  const spec = Object.fromEntries(
    Object.entries(fieldsOf(workflow.spec)).filter(([key]) => !mutableSpecKeys.includes(key)),
  );
  const results: PulledResult[] = [];
  let absent = 0;
  let isTruncated = false;
  for await (const tasks of taskPages(call, workflow, { state: 'Succeeded' })) {
    const ids = tasks.flatMap(({ taskId }) => taskId ?? []);
    const stored = await readResults(call.cluster, workflow.metadata.namespace, ids);
    const found = tasks.map((task) => pulledResult(task, stored.get(task.taskId ?? '')));
    results.push(...found.filter((result) => result !== undefined));
    absent += found.filter((result) => result === undefined).length;
    isTruncated = results.length >= maxResults;
    if (isTruncated) break;
  }
  const metadata = { name, ...(labels === undefined ? {} : { labels }) };
  const text = serializePulledRun({ workflow: { apiVersion, kind: 'Workflow', metadata, spec }, results });
  const path = textOption(call, 'filename') ?? `${name}.run.json`;
  write(call, path, text);
  const again =
    absent === 0
      ? ''
      : `; ${absent} more tasks will run again, because their results have expired, are too large or have arrays`;
  call.terminal.err(`saved the spec of ${name} and ${pluralize(results.length, 'result')} to ${path}${again}\n`);
  if (isTruncated)
    call.terminal.err(
      'only the first results were saved; the remaining tasks will run again, even if they succeeded\n',
    );
  call.terminal.err(`to continue the run locally: arpeggio run --from ${path} --tasks MODULE\n`);
  return pluginExitCodes.Succeeded;
}

/** Writes the file so that only its owner can read it, because results may be confidential. */
function write({ terminal }: Invocation, path: string, text: string): void {
  if (path === '-') {
    terminal.out(text);
    return;
  }
  try {
    const file = openSync(path, 'w', 0o600);
    // An existing file would otherwise keep its mode.
    if (fstatSync(file).isFile()) fchmodSync(file, 0o600);
    writeFileSync(file, text);
    closeSync(file);
  } catch (error) {
    throw new Unusable(`${path} cannot be written: ${(error as Error).message}; choose another file with -f`);
  }
}

function pulledResult(
  { step, member = 0, path, task }: WorkflowTask,
  found: StoredResult | undefined,
): PulledResult | undefined {
  // Skips results that refer to large values, which are in an object store that this machine may be unable to read.
  // Arrays are shown as lists, which the next step must not get in their place.
  if (found?.state !== 'Found' || found.hasArrays || stringifyKeepingNumbers(found.value).includes(urlKey))
    return undefined;
  return { step, member, path, task, result: found.value };
}
