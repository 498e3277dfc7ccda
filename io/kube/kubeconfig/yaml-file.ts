import { readFileSync } from 'node:fs';
import { boolYaml11Tag, CORE_SCHEMA, loadAll, mergeTag, YAMLException } from 'js-yaml';
import type { z } from 'zod';
import { errorText } from '#core/base/error-text.ts';
import { KubeconfigError } from './kubeconfig-error.ts';

/** To kubectl `yes` is true, `<<` merges, and the last of two equal keys counts. */
const asKubectl = { schema: CORE_SCHEMA.withTags(boolYaml11Tag, mergeTag), json: true };

/** Reads one of kubectl's files, in YAML or JSON. Undefined if it does not exist. An empty file is an empty object. */
export function readYamlFile<T>(path: string, what: string, schema: z.ZodType<T>): T | undefined {
  const refusal = (why: string): Error => new KubeconfigError(`the ${what} cannot be read: ${path}: ${why}`);
  let document: unknown;
  try {
    [document] = loadAll(readFileSync(path, 'utf8'), asKubectl);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    // The whole message quotes lines of the file, which may hold a token.
    if (error instanceof YAMLException) throw refusal(`line ${(error.mark?.line ?? 0) + 1}: ${error.reason}`);
    throw refusal(errorText(error));
  }
  const parsed = schema.safeParse(document ?? {});
  if (parsed.success) return parsed.data;
  throw refusal(parsed.error.issues.map(({ path: at, message }) => `${at.join('.')}: ${message}`).join('; '));
}
