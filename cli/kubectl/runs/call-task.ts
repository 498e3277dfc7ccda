// The `kubectl arpeggio call` command: runs a single task as a Workflow, waits for it, and prints its result.
import { jsonIn } from '#core/base/json-fields.ts';
import { parseKeepingNumbers } from '#core/base/python-json.ts';
import { plainLine } from '#core/base/plain-text.ts';
import { apiVersion } from '#core/resources/api-group.ts';
import { markNumbers } from '#core/resources/workflow/marked-numbers.ts';
import { problemOfTextIn } from '#core/resources/workflow/unstorable-text.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { whyWorkflow } from '#core/reports/why/runs/why-workflow.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { listObjects } from '#io/kube/list.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { resources } from '#io/kube/resource.ts';
import { createObject } from '#io/kube/verbs.ts';
import { Unusable } from '../../exit-code.ts';
import { textOption, type Invocation } from '../invocation.ts';
import { findWorkflow } from '../find-objects.ts';
import { pluginExitCodes } from '../plugin-exit-codes.ts';
import { outputFormatOf } from '../print-objects.ts';
import { withClusterFlags } from '../suggested-commands.ts';
import { showResult } from './result.ts';
import { waitAsRequested } from './wait-flags.ts';

const jsonOptions = {
  args: { opens: '[', wanted: "a list in JSON, such as '[2, 3]'" },
  kwargs: { opens: '{', wanted: `an object in JSON, such as '{"to": "ada"}'` },
} as const;

/** The result goes to stdout, and everything else to stderr. */
export async function callTask(call: Invocation): Promise<number> {
  const { client, namespace } = call.cluster;
  const draft = { apiVersion, kind: 'Workflow', metadata: { generateName: 'call-', namespace }, spec: specOf(call) };
  const object = draft as unknown as KubeObject;
  // Rejects an invalid `-o` before the Workflow is created.
  outputFormatOf(call);
  await assertHasQueue(call);
  const workflow = await createObject<Workflow & KubeObject>(client, resources.workflows, object, 'Strict');
  const { name } = workflow.metadata;
  const onStderr = { ...call.terminal, out: (text: string) => call.terminal.err(text) };
  const code = await waitAsRequested({ ...call, terminal: onStderr }, workflow);
  if (code === pluginExitCodes.Succeeded) return showResult({ ...call, words: [name] });
  if (call.signal.aborted) return code;
  const { command } = withClusterFlags(call, whyWorkflow(await findWorkflow(call, name)));
  if (command !== undefined) call.terminal.err(`Try: ${plainLine(command)}\n`);
  return code;
}

/**
 * Fails if the namespace has no TaskQueue. The usual cause is a forgotten `-n`, and the Workflow would wait forever.
 */
async function assertHasQueue({ cluster: { client, namespace } }: Invocation): Promise<void> {
  const listed = await listObjects(client, { resource: resources.taskQueues, namespace }).catch((error: unknown) => {
    if (!isKubeError(error, 'Forbidden')) throw error;
  });
  if (listed?.objects.length !== 0) return;
  throw new Unusable(
    `namespace ${namespace} has no TaskQueue; name your app's namespace with -n (kubectl get taskqueues -A shows it), or run kubectl arpeggio init first`,
  );
}

/** Throws `Unusable`. */
function specOf(call: Invocation): object {
  const [task, ...others] = call.words;
  if (task === undefined || others.length > 0)
    throw new Unusable("specify one task, and its arguments as JSON: kubectl arpeggio call tasks.add --args '[2, 3]'");
  return { task, args: jsonOption(call, 'args'), kwargs: jsonOption(call, 'kwargs') };
}

function jsonOption(call: Invocation, name: keyof typeof jsonOptions): unknown {
  const text = textOption(call, name);
  if (text === undefined) return undefined;
  const invalidOption = new Unusable(`--${name} ${text} is not ${jsonOptions[name].wanted}`);
  if (!text.trimStart().startsWith(jsonOptions[name].opens)) throw invalidOption;
  const value = jsonIn(text, parseKeepingNumbers);
  if (value === undefined) throw invalidOption;
  const problem = problemOfTextIn(value);
  if (problem !== undefined) throw new Unusable(`--${name} ${problem}`);
  return markNumbers(value);
}
