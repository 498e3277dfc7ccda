import type { Reflectors } from '../../observed/reflectors.ts';
import type { ControllerDeps } from '../controller-deps.ts';

/** The dependencies of the CronWorkflow controller. It uses only the Kubernetes API, and no broker or Redis. */
export interface ScheduleDeps extends Pick<ControllerDeps, 'client' | 'log' | 'nowMs' | 'timers' | 'partition'> {
  readonly reflectors: Pick<Reflectors, 'cronWorkflows' | 'workflows' | 'workflowTemplates'>;
  readonly events: Pick<ControllerDeps['events'], 'recordEvent'>;
}
