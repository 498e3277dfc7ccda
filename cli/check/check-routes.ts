// Part of `arpeggio check`: finds conflicts between objects, namely TaskQueues with ambiguous routes and objects with
// the same name.
import { findRouteConflicts } from '#core/routing/route-conflicts.ts';
import { findingOf, type Finding } from '../manifest/finding.ts';
import { fieldsOf, type Manifest } from '../manifest/manifest.ts';
import { routedQueueOf } from './routed-queue.ts';

/** Reports TaskQueues of one namespace whose routes match a task equally well, so that the task would wait forever. */
export function checkRoutes(queues: readonly Manifest[]): readonly Finding[] {
  const namespaces = Map.groupBy(queues, ({ namespace }) => namespace);
  return [...namespaces.values()].flatMap((manifests) => {
    const routed = manifests.map(routedQueueOf);
    return findRouteConflicts(routed).flatMap((conflict, index) => {
      const [manifest, queue] = [manifests[index], routed[index]];
      if (conflict === undefined || manifest === undefined || queue === undefined) return [];
      const { route, other, otherRoute } = conflict;
      const message =
        `the route ${otherRoute} of TaskQueue ${other.name} matches the same tasks equally well, so they would ` +
        `not be sent to either queue. Remove the route ${route} from one of the two TaskQueues`;
      return [findingOf(manifest, `spec.routes[${queue.routes.indexOf(route)}]`, { severity: 'error', message })];
    });
  });
}

/** Reports an object that appears twice in a file. The second would update the first, and a Workflow is immutable. */
export function checkDuplicateNames(manifests: readonly Manifest[]): readonly Finding[] {
  const seen = new Map<string, Manifest>();
  return manifests.flatMap((manifest) => {
    const { file, kind, namespace, name } = manifest;
    const key = JSON.stringify([file.name, kind, namespace, name]);
    const isNamed = typeof fieldsOf(fieldsOf(manifest.value)['metadata'])['name'] === 'string';
    const isDuplicate = isNamed && seen.has(key);
    seen.set(key, manifest);
    if (!isDuplicate) return [];
    const message = `another ${manifest.kind} in this file has the same name; give each a unique name`;
    return [findingOf(manifest, 'metadata.name', { severity: 'error', message })];
  });
}
