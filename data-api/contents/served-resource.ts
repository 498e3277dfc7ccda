// The interface that each resource of the data API implements, such as DeadLetters or WorkflowTasks: its names, verbs,
// schema and columns, and its list, get, create, delete and patch operations.
import type { ApiObject } from '#core/queues/contents/api-object.ts';
import type { Requirement } from '#core/queues/contents/selector.ts';
import type { Column } from '#core/queues/contents/table.ts';
import type { OpenApiSchema } from '#core/resources/crd/open-api-schema.ts';
import type { Caller } from '#io/kube/caller.ts';
import type { Verb } from '../serving/api-path.ts';

/** The parameters of a request for a collection. */
export interface Selection {
  /** Undefined for all namespaces. */
  readonly namespace: string | undefined;
  readonly labels: readonly Requirement[];
  readonly fields: readonly Requirement[];
  /** Undefined for no limit. */
  readonly limit: number | undefined;
  /** The continue token: what the previous page returned as `next`. */
  readonly after: string | undefined;
}

export interface Page<Item> {
  readonly items: readonly Item[];
  /** The continue token for the next page. Undefined if there is none. */
  readonly next?: string | undefined;
  /** A sentence for each thing that could not be read. kubectl prints them. */
  readonly warnings: readonly string[];
}

export interface ObjectRef {
  readonly namespace: string;
  readonly name: string;
}

/** A kind of object that the data API serves. Methods throw `ApiFailure`. */
export interface ServedResource<Item extends ApiObject = ApiObject> {
  readonly kind: string;
  readonly plural: string;
  readonly singular: string;
  readonly shortNames: readonly string[];
  readonly verbs: readonly Verb[];
  /** If true, callers also need the right to read the logs of pods. */
  readonly showsPodLogs?: boolean;
  /** If true, control characters are not removed from its strings. */
  readonly isForPrograms?: boolean;
  readonly schema: OpenApiSchema;
  readonly columns: readonly Column<Item>[];
  /** The object as callers see it who may not read the values of sent canvases. The same object if it has none. */
  redact?(item: Item): Item;
  list(selection: Selection): Promise<Page<Item>>;
  /** Undefined if there is no such object. */
  get(ref: ObjectRef): Promise<Item | undefined>;
  /** The objects that exist among these names. Default: `get` for each. */
  getAll?(namespace: string, names: readonly string[]): Promise<readonly Item[]>;
  /** `body` is valid JSON. It is passed as text, so that numbers keep their digits. */
  create?(namespace: string, body: string, caller: Caller): Promise<Item>;
  /** Resolves to whether the object existed. */
  remove?(ref: ObjectRef): Promise<boolean>;
  /** The dry run of `remove`. Default: whether `get` finds the object. */
  canRemove?(ref: ObjectRef): Promise<boolean>;
  /** Removes many objects at once. Default: `remove` for each. */
  removeAll?(namespace: string, names: readonly string[]): Promise<unknown>;
  /** Removes the objects that match a selection, and returns them. Default: `list`, then `removeAll`. */
  removeSelected?(selection: Selection): Promise<Page<Item>>;
  /** Applies a merge patch, and returns the resulting object. With `isDryRun` it only validates the patch. */
  change?(ref: ObjectRef, change: unknown, isDryRun: boolean): Promise<Item | undefined>;
}
