// The fields of a WorkerPool that name its servers: the sidecars without which its tasks cannot run, such as a model
// server.
import { z } from 'zod';

const containerName = () => z.string().min(1).max(63);

export const acceleratorContainerSchema = containerName()
  .exactOptional()
  .describe(
    'The sidecar that gets the devices instead of the worker, such as a model server. It also gets the shared memory ' +
      'and resourceClaims, and counts as one of neededSidecars. The worker cannot check or measure these devices.',
  );

export const neededSidecarsSchema = z
  .array(containerName())
  .max(8)
  .meta({ 'x-kubernetes-list-type': 'set' })
  .exactOptional()
  .describe(
    'The sidecars that tasks cannot run without, such as a model server. A pod takes tasks only while they are ready. ' +
      'If a task fails and one of them then refuses connections, the attempt counts as lost. Each must have a port, ' +
      'or a probe over the network. Those of spec.sidecars start after initContainers.',
  );

const hasAddress = [
  "(has(each.ports) && each.ports.exists(port, port.protocol == 'TCP'))",
  '(has(each.startupProbe) && (has(each.startupProbe.httpGet) || has(each.startupProbe.tcpSocket)))',
  ...['readinessProbe', 'livenessProbe'].map((probe) => `(has(each.${probe}) && !has(each.${probe}.exec))`),
].join(' || ');
const hasOwnLimit =
  'has(each.resources) && has(each.resources.limits) && self.accelerator.resource in each.resources.limits';
const namesContainer = 'has(self.accelerator) && has(self.accelerator.container)';
const isServer = `(${namesContainer} && self.accelerator.container == each.name) || (has(self.neededSidecars) && each.name in self.neededSidecars)`;
/** A followed pod may have the sidecar. The operator checks that. */
const isSidecar = (name: string): string =>
  `(has(self.sidecars) ? self.sidecars.exists(each, each.name == ${name}) : has(self.workloadRef))`;

/** CEL rules over the whole spec of a pool. */
export const serverRules = [
  {
    rule: `!(${namesContainer}) || ${isSidecar('self.accelerator.container')}`,
    message:
      'accelerator.container must be the name of an entry of sidecars: add that entry, or leave container out to ' +
      'give the devices to the worker',
  },
  {
    rule: `!has(self.neededSidecars) || self.neededSidecars.all(name, ${isSidecar('name')})`,
    message: 'each of neededSidecars must be the name of an entry of sidecars: add that entry, or remove the name',
  },
  {
    rule: `!has(self.sidecars) || self.sidecars.all(each, !(${isServer}) || ${hasAddress})`,
    message:
      'the worker cannot tell whether the sidecar in accelerator.container or neededSidecars is ready: give that ' +
      'sidecar a readinessProbe with httpGet, tcpSocket or grpc, or a TCP port in ports',
  },
  {
    rule: `!(${namesContainer}) || !has(self.sidecars) || !self.sidecars.exists(each, each.name == self.accelerator.container && ${hasOwnLimit})`,
    message:
      'the sidecar in accelerator.container gets its devices from accelerator.count: remove them from its ' +
      'resources.limits',
  },
  {
    rule: `!(${namesContainer}) || !has(self.accelerator.perTask)`,
    message:
      "accelerator.perTask divides the devices among the worker's processes, which have none with " +
      'accelerator.container: remove one of the two',
  },
] as const;

interface NamesServers {
  readonly accelerator?: { readonly container?: string };
  readonly neededSidecars?: readonly string[];
}

/** The names of the containers that are the pool's servers. In a pod they are init containers that always restart. */
export function serverNamesOf({ accelerator, neededSidecars = [] }: NamesServers): readonly string[] {
  return [...new Set([...(accelerator?.container === undefined ? [] : [accelerator.container]), ...neededSidecars])];
}
