// Decides the HOME of a pool that `kubectl arpeggio init IMAGE` writes, and names the files of the image that its pods will
// not find. A pool's pods run as another user than the image's, with HOME=/tmp and an empty volume there.
import { z } from 'zod';
import { jsonIn } from '#core/base/json-fields.ts';
import type { PodFields } from './init-options.ts';
import { firstNames } from './first-names.ts';

const paths = z.array(z.string());
const homeSchema = z.object({
  path: z.string(),
  readable: paths,
  unreadable: paths,
  isWritable: z.boolean(),
  owner: z.number(),
});

/** The output of `python/pod_commands/image_files.py`. */
const imageFilesSchema = z.object({ home: z.string(), homes: z.array(homeSchema), tmp: paths });

export interface FilesPlan {
  /** Absent if the pool's HOME stays as it is. */
  readonly home?: string;
  readonly comments: readonly string[];
}

const unknownComment =
  "CHOOSE: init could not list the image's files. Pods have HOME=/tmp and an empty volume there, so they find no " +
  "model in the image's home or /tmp. Move such files to another folder, or set HOME in env.";

/** `log` is that of the pod that listed the files. `keepsHome`: the pool has `celery.keep: [Home]`. */
export function planImageFiles(log: readonly string[], pod: PodFields, keepsHome: boolean): FilesPlan {
  const files = log.map((line) => imageFilesSchema.safeParse(jsonIn(line)).data).find(Boolean);
  if (files === undefined) return { comments: [unknownComment] };
  const isGiven = keepsHome || pod.env?.some(({ name }) => name === 'HOME') === true;
  const used = files.homes.find(
    ({ path, readable, isWritable }) => readable.length > 0 && (isGiven ? path === files.home : isWritable),
  );
  const user = pod.runAsUser ?? 1_000;
  const homes = used === undefined ? files.homes : [{ ...used, readable: [] }];
  const hidden =
    `CHOOSE: pods have an empty volume at /tmp, so they cannot read the image's ${firstNames(files.tmp)}. If tasks ` +
    'need these files, move them to another folder in the Dockerfile.';
  return {
    ...(used !== undefined && !isGiven && { home: used.path }),
    comments: [...homes.flatMap((home) => homeComments(home, user)), ...(files.tmp.length > 0 ? [hidden] : [])],
  };
}

/** A home that tasks cannot write to does not become HOME unasked, because libraries keep their caches there. */
function homeComments({ path, readable, unreadable, owner }: z.output<typeof homeSchema>, user: number): string[] {
  const remedy =
    owner === 0 || owner === user
      ? `end the Dockerfile with "RUN chgrp -R 0 ${path} && chmod -R g=u ${path}", and run init again`
      : `run init again with --run-as-user ${owner}`;
  if (unreadable.length > 0)
    return [
      `CHOOSE: pods run as user ${user}, who cannot read ${firstNames(unreadable)}. If tasks need files of that ` +
        `HOME, such as a model in ${path}/.cache, ${remedy}.`,
    ];
  if (readable.length === 0) return [];
  return [
    `CHOOSE: ${path} is not the HOME of the pods, so they do not find ${firstNames(readable)} there. If tasks only ` +
      `read in that folder, set HOME to it in env. Otherwise ${remedy}.`,
  ];
}
