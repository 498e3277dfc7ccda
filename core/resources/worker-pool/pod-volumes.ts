// The schemas of `volumes` and `envFrom` in a WorkerPool's spec. They accept only the volume types that the Pod
// Security level `restricted` allows, from the namespace of the pool.
import { z } from 'zod';
import { objectName } from '../scalar-schemas.ts';
import { optional, volumeSources as sources } from './pod-volume-sources.ts';

const sourceNames = Object.keys(sources);

const volumeSchema = z
  .strictObject({
    name: z
      .string()
      .min(1)
      .max(63)
      .meta({
        'x-kubernetes-validations': [
          {
            rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')",
            message:
              'is not a valid volume name: use only lowercase letters, digits and -, with a letter or digit at ' +
              'both ends',
          },
          {
            rule: "!(self in ['tmp', 'connection']) && !self.startsWith('arpeggio-')",
            message: "is reserved for the operator's own volumes; choose another name",
          },
        ],
      })
      .describe('Name of the volume in the pod. The names tmp and connection, and the prefix arpeggio-, are reserved.'),
    mountPath: z
      .string()
      .min(2)
      .max(255)
      .meta({
        'x-kubernetes-validations': [
          {
            rule: "self.matches('^(/[^/:]+)+$') && !self.matches('/[.][.]?(/|$)')",
            message: 'is not a valid mount path; use an absolute path, such as /models',
          },
          {
            rule: "!self.matches('^/(proc|sys|etc/arpeggio)(/|$)')",
            message: 'is reserved for the system or the operator; choose another path',
          },
        ],
      })
      .describe(
        'The path at which the worker mounts the volume, such as /models. A volume at /tmp or /dev/shm ' +
          'replaces the default volume there. /proc, /sys and /etc/arpeggio are reserved.',
      ),
    subPath: z
      .string()
      .min(1)
      .max(255)
      .exactOptional()
      .describe('A folder or file within the volume, instead of the whole volume.'),
    readOnly: z.boolean().exactOptional().describe('Whether the volume is read-only. The default is false.'),
    ...sources,
  })
  .meta({
    'x-kubernetes-validations': [
      {
        rule: `[${sourceNames.map((name) => `has(self.${name})`).join(', ')}].filter(each, each).size() == 1`,
        message: `give exactly one of ${sourceNames.slice(0, -1).join(', ')} and ${sourceNames.at(-1) ?? ''}`,
      },
    ],
  });

export const volumesSchema = z
  .array(volumeSchema)
  .max(32)
  .meta({
    'x-kubernetes-list-type': 'map',
    'x-kubernetes-list-map-keys': ['name'],
    'x-kubernetes-validations': [
      {
        rule: 'self.all(each, self.exists_one(other, other.mountPath == each.mountPath))',
        message: 'two volumes have the same mountPath; give each a folder of its own',
      },
    ],
  });

const sourceOfVariables = (what: string) =>
  z
    .strictObject({
      name: objectName().describe(`Name of the ${what} in this namespace.`),
      optional: optional(what),
    })
    .exactOptional()
    .describe(`Every key of a ${what} becomes a variable.`);

export const environmentSourcesSchema = z
  .array(
    z
      .strictObject({
        prefix: z.string().min(1).max(255).exactOptional().describe('A prefix for the name of each variable.'),
        configMapRef: sourceOfVariables('ConfigMap'),
        secretRef: sourceOfVariables('Secret'),
      })
      .meta({
        'x-kubernetes-validations': [
          {
            rule: 'has(self.configMapRef) != has(self.secretRef)',
            message: 'give exactly one of configMapRef and secretRef',
          },
        ],
      }),
  )
  .max(32);
