// The `kubectl arpeggio compare` command: prints the items of a run's map beside their results, as a table. For a
// template or a schedule, `compare-runs.ts` prints its runs.
import type { MapResultFields } from '#core/resources/queue-contents/map-result.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { objectPath } from '#io/kube/resource.ts';
import { Unusable } from '../../exit-code.ts';
import { findWorkflow } from '../find-objects.ts';
import type { Invocation } from '../invocation.ts';
import { pluginExitCodes } from '../plugin-exit-codes.ts';
import { outputFormatOf } from '../print-objects.ts';
import { compareRuns } from './compare-runs.ts';
import { parseObjectReference } from './control-commands.ts';
import { printValueTable } from './print-value-table.ts';
import { dataResources } from './read-run.ts';

export async function compareValues(call: Invocation): Promise<number> {
  outputFormatOf(call);
  const [run = '@latest', step] = call.words;
  const { kind, name } = parseObjectReference(run);
  if (kind === 'workflow' && call.options['plot'] === undefined) return compareMembers(call, name, step);
  if ((kind === 'template' || kind === 'schedule') && step === undefined) return compareRuns(call, kind, name);
  throw new Unusable('specify a run and optionally a step, or template/NAME or schedule/NAME and optionally --plot');
}

async function compareMembers(call: Invocation, run: string, step: string | undefined): Promise<number> {
  const name = run.includes('@') ? (await findWorkflow(call, run)).metadata.name : run;
  const { columns, rows, omittedColumns, gaps } = await readMapResult(call, name, step);
  if (rows.length === 0) call.terminal.err(`the map of ${name} has not started, or has no items\n`);
  else printValueTable(call, { columns, rows, omittedColumns }, 'INDEX');
  for (const gap of gaps) call.terminal.err(`${gap}\n`);
  return pluginExitCodes.Succeeded;
}

/** The data API also finds a run whose Workflow is deleted, while Redis has its tasks. */
async function readMapResult(call: Invocation, run: string, step: string | undefined): Promise<MapResultFields> {
  const { client, namespace } = call.cluster;
  const path = objectPath(dataResources.mapResults, { namespace, name: step === undefined ? run : `${run}:${step}` });
  try {
    return JSON.parse(await client.call({ method: 'GET', path, signal: call.signal })) as MapResultFields;
  } catch (error) {
    if (!isKubeError(error, 'NotFound')) throw error;
    const detail = error.message.replace(/^[A-Z]+ \S+: (\d+ )?/, '');
    if (detail.includes(`${run} has no`) || detail.includes(`Workflow ${run}`)) throw new Unusable(detail);
    // Says that there is no such run, and suggests one.
    await findWorkflow(call, run);
    throw error;
  }
}
