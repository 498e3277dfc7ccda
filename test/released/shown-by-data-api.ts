import type { WorkflowLab } from '../support/workflow-lab.ts';
import { namespace } from './connections.ts';

export type Shown = Readonly<Record<string, unknown>>;

type ListPage = { readonly items: readonly Shown[]; readonly metadata: { readonly continue?: string } };

export const dataApiPath = `/apis/data.arpeggio.dev/v1alpha1/namespaces/${namespace}`;

/** The objects of this kind as a list has them, which is less than `shownByDataApi` gives. */
export async function listedByDataApi({ cluster }: WorkflowLab, plural: string): Promise<readonly Shown[]> {
  const all: Shown[] = [];
  // On a busy machine, a page ends at its time limit.
  for (let query = ''; ;) {
    const { items, metadata } = (await cluster.api.expect('GET', `${dataApiPath}/${plural}${query}`)) as ListPage;
    all.push(...items);
    if (!metadata.continue) return all;
    query = `?continue=${encodeURIComponent(metadata.continue)}`;
  }
}

/** Each object of this kind as the data API shows it when it is asked for by name, without its metadata. */
export async function shownByDataApi(lab: WorkflowLab, plural: string): Promise<readonly Shown[]> {
  const items = (await listedByDataApi(lab, plural)) as readonly { metadata: { name: string } }[];
  return Promise.all(items.map(({ metadata }) => shownObject(lab, `${plural}/${metadata.name}`)));
}

/** `path` is the plural of the kind, and the name. */
export async function shownObject({ cluster }: WorkflowLab, path: string): Promise<Shown> {
  const { metadata: _metadata, ...fields } = (await cluster.api.expect('GET', `${dataApiPath}/${path}`)) as Shown;
  return fields;
}

/** The objects of the data API, by the path that was asked for. */
export type AllShown = Readonly<Record<string, readonly Shown[]>>;

/** Each path is the plural of a kind, for all its objects, or the plural and a name. */
export async function allShown(lab: WorkflowLab, paths: readonly string[]): Promise<AllShown> {
  const entries = paths.map(async (path) => {
    const objects = path.includes('/') ? [await shownObject(lab, path)] : await shownByDataApi(lab, path);
    return [path, objects] as const;
  });
  return Object.fromEntries(await Promise.all(entries));
}

/** The objects without the fields of these names, at any depth. */
export function withoutFields(objects: readonly Shown[], names: readonly string[] = []): object {
  return JSON.parse(
    JSON.stringify(objects, (key, value: unknown) => (names.includes(key) ? undefined : value)),
  ) as object;
}
