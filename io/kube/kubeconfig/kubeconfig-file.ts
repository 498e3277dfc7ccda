// The schema of a kubeconfig file, and the reader for one such file. As in kubectl, empty values count as absent, and
// relative paths are resolved against the file's folder.
import { dirname, resolve, sep } from 'node:path';
import { z } from 'zod';
import { readYamlFile } from './yaml-file.ts';

/**
 * Removes the zero values that Go treats as absent, so that only fields that are really set override others in a
 * spread.
 */
export function withoutEmpty<T extends object>(fields: T): Partial<T> {
  const isEmpty = (value: unknown): boolean =>
    Array.isArray(value)
      ? value.length === 0
      : value === null || value === undefined || value === '' || value === false;
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => !isEmpty(value))) as Partial<T>;
}

/** An object whose fields are all optional. Unknown fields are ignored, as kubectl ignores them. */
function fieldsOf<Shape extends z.ZodRawShape>(shape: Shape) {
  const present = (value: unknown): unknown =>
    typeof value === 'object' && value !== null && !Array.isArray(value) ? withoutEmpty(value) : value;
  return z.preprocess(present, z.object(shape).partial());
}

function namedList<Item extends { name?: string | undefined }>(item: z.ZodType<Item>) {
  return z.array(item).superRefine((items, check) => {
    const duplicate = items.find(({ name }, at) => items.findIndex((other) => other.name === name) < at);
    if (duplicate !== undefined)
      check.addIssue(`the name "${duplicate.name ?? ''}" appears twice; remove one of the entries`);
  });
}

const text = z.string();
const texts = z.array(text);

const cluster = fieldsOf({
  server: text,
  'tls-server-name': text,
  'insecure-skip-tls-verify': z.boolean(),
  'certificate-authority': text,
  'certificate-authority-data': text,
  'proxy-url': text,
  'disable-compression': z.boolean(),
  extensions: namedList(z.object({ name: text.optional(), extension: z.unknown().optional() })),
});

const exec = fieldsOf({
  apiVersion: text,
  command: text,
  args: texts,
  env: z.array(fieldsOf({ name: text, value: text })),
  installHint: text,
  provideClusterInfo: z.boolean(),
  interactiveMode: text,
});

const user = fieldsOf({
  'client-certificate': text,
  'client-certificate-data': text,
  'client-key': text,
  'client-key-data': text,
  token: text,
  tokenFile: text,
  username: text,
  password: text,
  as: text,
  'as-uid': text,
  'as-groups': texts,
  'as-user-extra': z.record(text, texts),
  'auth-provider': fieldsOf({ name: text, config: z.record(text, text.nullable()) }),
  exec,
});

const context = fieldsOf({ cluster: text, user: text, namespace: text });

const file = fieldsOf({
  apiVersion: z.literal('v1'),
  kind: z.literal('Config'),
  'current-context': text,
  clusters: namedList(fieldsOf({ name: text, cluster })),
  users: namedList(fieldsOf({ name: text, user })),
  contexts: namedList(fieldsOf({ name: text, context })),
});

export type ClusterEntry = z.infer<typeof cluster>;
export type UserEntry = z.infer<typeof user>;
export type ExecEntry = z.infer<typeof exec>;
export type ContextEntry = z.infer<typeof context>;

/** The contents of one kubeconfig file, or of several merged. Paths are absolute. */
export interface KubeconfigEntries {
  readonly currentContext: string | undefined;
  readonly clusters: ReadonlyMap<string, ClusterEntry>;
  readonly users: ReadonlyMap<string, UserEntry>;
  readonly contexts: ReadonlyMap<string, ContextEntry>;
}

/** Returns undefined if the file does not exist. */
export function readKubeconfigFile(path: string): KubeconfigEntries | undefined {
  const found = readYamlFile(path, 'kubeconfig', file);
  if (found === undefined) return undefined;
  const { clusters = [], users = [], contexts = [] } = found;
  const folder = dirname(resolve(path));
  return {
    currentContext: found['current-context'],
    clusters: new Map(
      clusters.map((each) => [each.name ?? '', resolvePaths(folder, each.cluster ?? {}, clusterPaths)]),
    ),
    users: new Map(users.map((each) => [each.name ?? '', resolveUserPaths(folder, each.user ?? {})])),
    contexts: new Map(contexts.map((each) => [each.name ?? '', each.context ?? {}])),
  };
}

const clusterPaths = ['certificate-authority'] as const;

function resolveUserPaths(folder: string, entry: UserEntry): UserEntry {
  const resolved = resolvePaths(folder, entry, ['client-certificate', 'client-key', 'tokenFile']);
  // A command without a folder is looked up in the PATH.
  if (entry.exec?.command?.includes(sep) !== true) return resolved;
  return { ...resolved, exec: resolvePaths(folder, entry.exec, ['command']) };
}

function resolvePaths<Entry extends object>(folder: string, entry: Entry, paths: readonly (keyof Entry)[]): Entry {
  const resolved = paths.flatMap((key) => (typeof entry[key] === 'string' ? [[key, resolve(folder, entry[key])]] : []));
  return { ...entry, ...(Object.fromEntries(resolved) as Partial<Entry>) };
}
