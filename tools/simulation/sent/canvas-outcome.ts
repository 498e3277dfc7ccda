import { stringifyJson } from '#core/base/json-text.ts';
import type { Workflow } from '#core/resources/workflow.ts';
import { objectPath, resources } from '#io/kube/resource.ts';
import { namespace, type Surroundings } from '../surroundings.ts';

/** All that a canvas leaves behind, without what tells when something happened. */
export interface CanvasOutcome {
  /** Each different message once, in the order of their texts. */
  readonly messages: readonly unknown[];
  /** By id. */
  readonly results: Readonly<Record<string, unknown>>;
  readonly hasWorkflow: boolean;
  readonly status: unknown;
  readonly pastRuns: readonly unknown[];
}

/** Tags, times and the number of writes. A checkpoint has times. Readers find out by the clock whether a cost is settled. */
const unsteady = /^(delivery_tag|date_done|duration|seconds|ends|endedAtMs|checkpoint|rev|settled)$/;
const time = /\d{4}-\d\d-\d\dT[\d:.]+(Z|\+00:00)/g;

export async function outcomeOf(
  { home, api }: Surroundings,
  name: string,
  messages: readonly string[],
): Promise<CanvasOutcome> {
  const { results, objectless, pastRuns } = home.data;
  const found = api.handle({ method: 'GET', path: objectPath(resources.workflows, { namespace, name }) });
  const hasWorkflow = found.status === 200;
  const workflow = hasWorkflow ? (JSON.parse(found.body) as Workflow) : await objectless.read(name);
  const texts = new Set(messages.map((text) => JSON.stringify(steady(text))));
  return {
    messages: [...texts].sort().map((text) => JSON.parse(text) as unknown),
    results: Object.fromEntries([...results.texts].map(([id, text]) => [id, steady(text)])),
    hasWorkflow,
    status: steady(stringifyJson(workflow?.status ?? null)),
    pastRuns: [...pastRuns.values()].map((run) => steady(stringifyJson(run))),
  };
}

function steady(text: string): unknown {
  return JSON.parse(text.replaceAll(time, 'a time'), (key, value: unknown) => (unsteady.test(key) ? 'some' : value));
}
