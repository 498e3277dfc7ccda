import type { ObjectMetadata } from '#core/resources/object-metadata.ts';
import { isCanvasRun } from '#core/resources/queue-contents/is-canvas-run.ts';
import type { Workflow } from '#core/resources/workflow.ts';

type Named = Pick<ObjectMetadata, 'name' | 'namespace'>;

/** `kubectl arpeggio retry nightly -n ml`; words that end in `/` say the kind, as in `resume queue/mail`. */
export function pluginCommand(words: string, { name, namespace }: Named, rest = ''): string {
  return `kubectl arpeggio ${words}${words.endsWith('/') ? '' : ' '}${name} -n ${namespace}${rest === '' ? '' : ` ${rest}`}`;
}

/** A change of `spec` with the tools that everybody has. The full name of the resource cannot mean one of another product. */
export function patchCommand(plural: string, { name, namespace }: Named, spec: object): string {
  return `kubectl patch ${plural}.arpeggio.dev ${name} -n ${namespace} --type merge -p ${shellWord(JSON.stringify({ spec }))}`;
}

/** One word for a POSIX shell, whatever the text contains. */
export function shellWord(text: string): string {
  return /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`;
}

export function scaleCommand({ name, namespace }: Named, replicas: number): string {
  return `kubectl scale workerpools.arpeggio.dev ${name} -n ${namespace} --replicas=${replicas}`;
}

/** Adds a value to a list of `spec`, and keeps what others have added since. */
export function appendCommand(plural: string, object: Named, list: string, value: string): string {
  return jsonPatchCommand(plural, object, [{ op: 'add', path: `/spec/${list}/-`, value }]);
}

export function jsonPatchCommand(plural: string, { name, namespace }: Named, patch: readonly object[]): string {
  return `kubectl patch ${plural}.arpeggio.dev ${name} -n ${namespace} --type json -p ${shellWord(JSON.stringify(patch))}`;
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

/** What `patchCommand` and `describeCommand` take for a run, with or without a Workflow. */
export function pluralOfRun(run: Pick<Workflow, 'apiVersion'>): string {
  return isCanvasRun(run) ? 'canvasruns.data' : 'workflows';
}

/** Creates a TaskQueue that takes whatever no other queue takes, or only what names it. */
export function createQueueCommand(name: string, namespace: string): string {
  const queue = { apiVersion: 'arpeggio.dev/v1alpha1', kind: 'TaskQueue', metadata: { name } };
  return `echo '${JSON.stringify(queue)}' | kubectl apply -n ${namespace} -f -`;
}

/** Of the pods of a pool. */
export function podsCommand(verb: string, { name, namespace }: Named, rest = ''): string {
  return `kubectl ${verb} -n ${namespace} -l arpeggio.dev/pool=${name}${rest === '' ? '' : ` ${rest}`}`;
}
