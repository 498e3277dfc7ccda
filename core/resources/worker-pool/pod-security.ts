// The schemas of the settings with which a WorkerPool meets a cluster's pod policies. No value leaves the Pod Security
// level `restricted`.
import { z } from 'zod';

const groupId = () => z.int().min(0).max(2_147_483_647).exactOptional();

const profile = (kind: string) =>
  z
    .strictObject({
      type: z.enum(['RuntimeDefault', 'Localhost']).describe("The container runtime's profile, or one on the node."),
      localhostProfile: z.string().min(1).max(4095).exactOptional().describe('The profile on the node.'),
    })
    .meta({
      'x-kubernetes-validations': [
        {
          rule: "(self.type == 'Localhost') == has(self.localhostProfile)",
          message: 'give localhostProfile with type Localhost, and only then',
        },
      ],
    })
    .exactOptional()
    .describe(`The ${kind} profile of the pod. The default is that of the container runtime.`);

export const containerSecuritySchema = z.strictObject({
  runAsGroup: groupId().describe("The container's group ID."),
  readOnlyRootFilesystem: z.boolean().exactOptional().describe('Whether the container may write only to its volumes.'),
});

export const securitySettings = {
  securityContext: z
    .strictObject({
      runAsGroup: groupId().describe('The group ID. The default is 65532 with runtime TypeScript, and 0 with Celery.'),
      fsGroup: groupId().describe('The group that owns the files in volumes. The default is 65532.'),
      readOnlyRootFilesystem: z
        .boolean()
        .exactOptional()
        .describe(
          "Whether the containers may write only to volumes, such as the worker's /tmp. The default is true for a " +
            'TypeScript worker, and false for all other containers.',
        ),
      seccompProfile: profile('seccomp'),
      appArmorProfile: profile('AppArmor'),
    })
    .exactOptional()
    .describe('Security settings of all containers, including Celery beat. The user is set by spec.runAsUser.'),
  shareProcessNamespace: z
    .boolean()
    .exactOptional()
    .describe(
      "Whether the containers see each other's processes. The default is true, and Kubernetes then reaps orphaned " +
        'processes. If false, the worker does. A TypeScript image then reaps them only if it has /bin/sh.',
    ),
  automountServiceAccountToken: z
    .boolean()
    .exactOptional()
    .describe('Whether the pods get a token for the Kubernetes API. By default they do if serviceAccountName is set.'),
} as const;
