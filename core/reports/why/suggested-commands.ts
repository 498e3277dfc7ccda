// Builds the `kubectl` commands that `kubectl arpeggio why` suggests as a next step, complete with namespace and shell
// quoting, so that users can paste them.
import type { ObjectMetadata } from '#core/resources/object-metadata.ts';
import { isCanvasRun } from '#core/resources/queue-contents/is-canvas-run.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';

type Named = Pick<ObjectMetadata, 'name' | 'namespace'>;

/**
 * Builds a command of the plugin, such as `kubectl arpeggio retry nightly -n ml`. If `subcommand` ends in `/`, it names
 * the kind, as in `resume queue/mail`.
 */
export function pluginCommand(subcommand: string, { name, namespace }: Named, extraArgs = ''): string {
  return `kubectl arpeggio ${subcommand}${subcommand.endsWith('/') ? '' : ' '}${name} -n ${namespace}${extraArgs === '' ? '' : ` ${extraArgs}`}`;
}

/**
 * Builds a change of `spec` with plain kubectl. The resource is named in full, so that it cannot mean that of another
 * product.
 */
export function patchCommand(plural: string, { name, namespace }: Named, spec: object): string {
  return `kubectl patch ${plural}.arpeggio.dev ${name} -n ${namespace} --type merge -p ${shellQuote(JSON.stringify({ spec }))}`;
}

/** Options of `kubectl logs` for a pool's worker. In a followed pod it has its own name, and is kubectl's default. */
export function logOptionsOf({ status }: { readonly status?: { readonly workload?: object } }, options = ''): string {
  return `${status?.workload === undefined ? '-c worker' : ''} ${options}`.trim();
}

/** Quotes any text as one word for a POSIX shell. */
export function shellQuote(text: string): string {
  return /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`;
}

export function scaleCommand({ name, namespace }: Named, replicas: number): string {
  return `kubectl scale workerpools.arpeggio.dev ${name} -n ${namespace} --replicas=${replicas}`;
}

/** Appends a value to a list in `spec`, and preserves what others have added in the meantime. */
export function appendCommand(plural: string, object: Named, list: string, value: string): string {
  return jsonPatchCommand(plural, object, [{ op: 'add', path: `/spec/${list}/-`, value }]);
}

export function jsonPatchCommand(plural: string, { name, namespace }: Named, patch: readonly object[]): string {
  return `kubectl patch ${plural}.arpeggio.dev ${name} -n ${namespace} --type json -p ${shellQuote(JSON.stringify(patch))}`;
}

export function describeCommand(plural: string, { name, namespace }: Named): string {
  return `kubectl describe ${plural}.arpeggio.dev ${name} -n ${namespace}`;
}

export function editCommand(plural: string, { name, namespace }: Named): string {
  return `kubectl edit ${plural}.arpeggio.dev ${name} -n ${namespace}`;
}

export function doctorCommand({ namespace }: Pick<Named, 'namespace'>): string {
  return `kubectl arpeggio doctor -n ${namespace}`;
}

/** Returns the resource name that `patchCommand` and `describeCommand` need for a Workflow or a CanvasRun. */
export function pluralOfRun(run: Pick<Workflow, 'apiVersion'>): string {
  return isCanvasRun(run) ? 'canvasruns.data' : 'workflows';
}

/**
 * Builds the command that creates a TaskQueue with default settings. It takes the tasks that no other queue takes, or
 * only those that name it.
 */
export function createQueueCommand(name: string, namespace: string): string {
  const queue = { apiVersion: 'arpeggio.dev/v1alpha1', kind: 'TaskQueue', metadata: { name } };
  return `echo '${JSON.stringify(queue)}' | kubectl apply -n ${namespace} -f -`;
}

/** Builds a command for all pods of a pool. */
export function podsCommand(verb: string, { name, namespace }: Named, extraArgs = ''): string {
  return `kubectl ${verb} -n ${namespace} -l arpeggio.dev/pool=${name}${extraArgs === '' ? '' : ` ${extraArgs}`}`;
}
