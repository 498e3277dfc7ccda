// The schemas of the pod settings in a WorkerPool's spec, such as image, GPUs, tolerations and volumes. This is an
// allow-list, never a PodSpec or a patch: whatever a user sets here, the pods meet the Pod Security level `restricted`
// and use only objects in their own namespace.
import { z } from 'zod';
import { ratchetedRules } from '../ratcheted-rules.ts';
import { quantity, objectName } from '../scalar-schemas.ts';
import { containerSettings, initContainersSchema, mountSchema, sidecarsSchema } from './pod-containers.ts';
import { securitySettings } from './pod-security.ts';
import { gpuCheckSchema, gpuClaimSchema } from './gpus.ts';
import { labelKey, labelValue, placementSettings } from './pod-placement.ts';
import { livenessProbeSchema, portsSchema, probeSchema } from './pod-ports-and-probe.ts';
import { environmentSourcesSchema, volumesSchema } from './pod-volumes.ts';
import { acceleratorContainerSchema, neededSidecarsSchema } from './servers.ts';

const text = () => z.string().min(1).max(253);

/** The schemas of the settings by which the pods of a WorkerPool find other hosts, as in a PodSpec. */
const networkSettings = {
  hostAliases: z
    .array(
      z.strictObject({
        ip: text().describe('An IP address.'),
        hostnames: z.array(text()).max(32).describe('The names of this address.'),
      }),
    )
    .max(64)
    .meta({ 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': ['ip'] })
    .exactOptional()
    .describe("Entries for the pods' /etc/hosts. The operator does not use them to find the servers of a connection."),
  dnsPolicy: z
    .enum(['ClusterFirst', 'Default', 'None'])
    .exactOptional()
    .describe("The pods' name servers: the cluster's (ClusterFirst, the default), the node's, or those of dnsConfig."),
  dnsConfig: z
    .strictObject({
      nameservers: z.array(text()).max(3).exactOptional().describe('The IP addresses of name servers.'),
      searches: z.array(text()).max(32).exactOptional().describe('The domains in which short names are looked up.'),
      options: z
        .array(
          z.strictObject({
            name: text().describe('The name of the option, such as ndots.'),
            value: z.string().max(253).exactOptional().describe('The value of the option.'),
          }),
        )
        .max(16)
        .exactOptional()
        .describe('Options of the resolver.'),
    })
    .exactOptional()
    .describe("Additions to the pods' /etc/resolv.conf."),
  enableServiceLinks: z
    .boolean()
    .exactOptional()
    .describe('Whether the pods get variables such as REDIS_SERVICE_HOST for each Service. The default is false.'),
} as const;

const acceleratorSchema = z.strictObject({
  resource: z
    .string()
    .min(3)
    .max(317)
    .regex(/^[a-z0-9.-]+\/[A-Za-z0-9_.-]+$/, 'is not a valid extended resource name; write one such as nvidia.com/gpu')
    .default('nvidia.com/gpu')
    .describe('The extended resource that the device plugin offers on nodes.'),
  count: z.number().int().min(1).max(64).default(1).describe('How many devices, such as GPUs, each pod gets.'),
  perTask: z
    .number()
    .int()
    .min(1)
    .max(64)
    .exactOptional()
    .describe(
      'How many devices each task sees, if a pod has several. Each process of a Celery worker gets its own ' +
        'devices, in CUDA_VISIBLE_DEVICES or ROCR_VISIBLE_DEVICES. By default, every task sees all devices. Needs ' +
        'celery.pool: prefork, and spec.concurrency x perTask must equal accelerator.count.',
    ),
  container: acceleratorContainerSchema,
  check: gpuCheckSchema,
  claim: gpuClaimSchema,
  products: z
    .array(z.string().min(1).max(63))
    .min(1)
    .max(32)
    .meta({ 'x-kubernetes-list-type': 'set' })
    .exactOptional()
    .describe(
      'The device models that the pods may use, as values of the node label that names the model. Unless ' +
        'productLabel is set, that label is nvidia.com/gpu.product, nvidia.com/mig-1g.5gb.product, ' +
        'amd.com/gpu.product-name or gpu.intel.com/product. For other vendors it is <resource>.product. The ' +
        'default is any model.',
    ),
  productLabel: labelKey()
    .exactOptional()
    .describe(
      "The node label whose value must be one of accelerator.products, instead of the vendor's own label. A " +
        'node autoscaler starts a node only for a label that it recognizes, such as ' +
        'karpenter.k8s.aws/instance-gpu-name or cloud.google.com/gke-accelerator.',
    ),
});

const tolerationSchema = z.strictObject({
  key: labelKey()
    .exactOptional()
    .describe('The key of the taint. To match every taint, leave it out and set operator: Exists.'),
  operator: z
    .enum(['Exists', 'Equal'])
    .exactOptional()
    .describe('Equal, the default, matches a taint with this key and value. Exists matches any value.'),
  value: labelValue().exactOptional().describe('The value of the taint; only with Equal.'),
  effect: z
    .enum(['NoSchedule', 'PreferNoSchedule', 'NoExecute'])
    .exactOptional()
    .describe('The effect of the taint. The default is every effect.'),
  tolerationSeconds: z
    .number()
    .int()
    .exactOptional()
    .describe('How many seconds a NoExecute taint is tolerated. The default is for ever.'),
});

const tolerationRules = ratchetedRules([
  {
    rule: "self.all(t, has(t.operator) && t.operator == 'Exists' ? !has(t.value) || t.value == '' : has(t.key))",
    message: 'a toleration with operator Exists takes no value, and any other needs a key',
  },
  {
    rule: "self.all(t, !has(t.tolerationSeconds) || (has(t.effect) && t.effect == 'NoExecute'))",
    message: 'tolerationSeconds needs effect: NoExecute',
  },
]);

const initContainerRules = ratchetedRules([
  {
    rule: 'self.all(c, !has(c.startupProbe))',
    message: 'an init container takes no startupProbe: remove it, or move the container to sidecars',
  },
]);

/** The part of a WorkerPool's spec that is copied into its pods unchanged. */
export const podSettings = {
  image: z
    .string()
    .min(1)
    .max(500)
    .regex(/^\S+$/, 'is not a valid image: it must not contain whitespace')
    .exactOptional()
    .describe(
      'The image of the workers. With runtime TypeScript, build it FROM the Arpeggio worker image, with the ' +
        'task modules in /app/tasks. The default is workerImage of the Helm chart, which works only if you set it ' +
        'to an image with your tasks: the plain worker image has none. With runtime Celery, use any image in ' +
        'which Celery and your Celery app are installed.',
    ),
  imagePullPolicy: z
    .enum(['Always', 'IfNotPresent', 'Never'])
    .exactOptional()
    .describe(
      'When nodes pull the image. The default is that of Kubernetes: Always for the tag latest, otherwise IfNotPresent.',
    ),
  imagePullSecrets: z
    .array(
      z.strictObject({
        name: objectName().describe('Name of a Secret with registry credentials in this namespace.'),
      }),
    )
    .max(16)
    .meta({ 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': ['name'] })
    .exactOptional()
    .describe('Secrets in this namespace that nodes use to pull the image.'),
  accelerator: acceleratorSchema
    .exactOptional()
    .describe(
      'Devices each pod gets, such as GPUs. Pods with an accelerator are replaced one at a time, because devices are scarce.',
    ),
  resources: containerSettings.resources
    .exactOptional()
    .describe('CPU, memory and other resources of each worker pod.'),
  nodeSelector: z
    .record(labelKey(), labelValue())
    .meta({ maxProperties: 64 })
    .exactOptional()
    .describe('Labels that a node must carry to run these workers.'),
  tolerations: z
    .array(tolerationSchema)
    .max(32)
    .meta(tolerationRules)
    .exactOptional()
    .describe('The node taints that these workers tolerate.'),
  ...placementSettings,
  schedulerName: objectName().exactOptional().describe('The scheduler of the pods. The default is that of Kubernetes.'),
  ...networkSettings,
  ...securitySettings,
  workingDir: containerSettings.workingDir,
  podLabels: z
    .record(labelKey(), labelValue())
    .meta({ maxProperties: 32 })
    .exactOptional()
    .describe(
      'Labels of the worker pods and of their Deployment, such as azure.workload.identity/use or kueue.x-k8s.io/queue-name. Each must be listed in allowedPodLabels of the Helm chart.',
    ),
  podAnnotations: z
    .record(labelKey(), z.string().max(4096))
    .meta({ maxProperties: 32 })
    .exactOptional()
    .describe(
      'Annotations of the worker pods, such as prometheus.io/scrape: "true". Each but checksum/* must be listed in allowedPodAnnotations of the Helm chart.',
    ),
  serviceAccountName: objectName()
    .exactOptional()
    .describe(
      "ServiceAccount of the worker pods. Without this field, they use the namespace's default ServiceAccount, and get its token only if they run a followed pod's own command.",
    ),
  priorityClassName: objectName().exactOptional().describe('PriorityClass of the worker pods.'),
  runtimeClassName: objectName().exactOptional().describe('RuntimeClass of the worker pods, such as nvidia or gvisor.'),
  runAsUser: containerSettings.runAsUser
    .exactOptional()
    .describe(
      'The user ID of the worker, never 0 (root). Set it for an image whose files only its own user may read. The default is 65532 with runtime TypeScript and 1000 with Celery. On OpenShift, the namespace assigns the default. With workloadRef, the user of that pod comes first.',
    ),
  supplementalGroups: z
    .array(z.int().min(1).max(2_147_483_647))
    .max(16)
    .exactOptional()
    .describe("Further group IDs of the pod's processes. AMD GPUs usually need the node's groups render and video."),
  env: containerSettings.env
    .exactOptional()
    .describe('Environment variables of the workers, in addition to those that the operator sets.'),
  envFrom: environmentSourcesSchema
    .exactOptional()
    .describe('ConfigMaps and Secrets whose keys become environment variables. A variable in spec.env overrides them.'),
  volumes: volumesSchema
    .exactOptional()
    .describe('The volumes of each worker pod and their mount paths, for models, data or configuration files.'),
  volumeMounts: z
    .array(mountSchema)
    .max(32)
    .exactOptional()
    .describe('Further paths at which the worker mounts its volumes.'),
  ports: portsSchema
    .exactOptional()
    .describe(
      'Named ports of the worker container, such as a port on which your app serves metrics. They are not added ' +
        'to the Celery beat pod.',
    ),
  livenessProbe: livenessProbeSchema
    .exactOptional()
    .describe(
      'A liveness probe for the worker container. If it fails, the worker finishes its tasks and restarts. The ' +
        'probe must also pass while the worker is not consuming tasks. With runtime Celery, probing begins when ' +
        'the worker is online, and the Celery beat pod is not probed. With runtime TypeScript, this probe ' +
        "replaces the worker's default liveness probe.",
    ),
  readinessProbe: probeSchema
    .exactOptional()
    .describe(
      'A readiness probe for a Celery worker, for a policy that requires one. It must pass while the worker is busy, ' +
        'because Kubernetes removes unready pods first. An unready worker still takes tasks.',
    ),
  sidecars: sidecarsSchema
    .exactOptional()
    .describe(
      'Containers beside the worker, such as a proxy for a database. They start before initContainers, unless they are neededSidecars, and stop after the worker has finished its tasks.',
    ),
  neededSidecars: neededSidecarsSchema,
  initContainers: initContainersSchema
    .meta(initContainerRules)
    .exactOptional()
    .describe('Containers that run to completion, in this order, before the worker starts.'),
  sharedMemory: quantity()
    .exactOptional()
    .describe(
      "The size of /dev/shm, such as 2Gi. PyTorch's data loaders need it. It counts towards the memory of the pod. The default is 64 MB with runtime TypeScript. With celery.app, the default is all the memory that the pod may use.",
    ),
  mountSharedMemory: z
    .boolean()
    .exactOptional()
    .describe(
      "If false, Celery pods get no volume at /dev/shm, where NVIDIA's MPS mounts its own. The default is true with celery.app or sharedMemory.",
    ),
} as const;
