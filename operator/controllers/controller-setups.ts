import { createBeatController } from './beat/beat-setup.ts';
import { createCanvasQueueController } from '../canvas-intake/canvas-queue-controller.ts';
import { createCanvasResultController } from '../canvas-intake/canvas-result-setup.ts';
import type { ControllerDeps, ControllerSetup } from './controller-deps.ts';
import { createCronWorkflowController } from './cron-workflow/cron-workflow-setup.ts';
import { createTaskQueueController } from './task-queue/task-queue.ts';
import { createWorkerPoolController } from './worker-pool/worker-pool-setup.ts';
import { createWorkflowTemplateController } from './workflow-template/workflow-template.ts';
import { createRanAnnotationController } from './workflow/ran-annotation-controller.ts';
import { createWorkflowController } from './workflow/workflow-setup.ts';
import { createWorkloadController } from './workload/workload.ts';

/** The factories of all controllers of the operator. The leader creates them, and runs them while it leads. */
export const controllerSetups: readonly ((deps: ControllerDeps) => ControllerSetup)[] = [
  createTaskQueueController,
  createWorkerPoolController,
  createBeatController,
  createWorkloadController,
  createWorkflowController,
  createWorkflowTemplateController,
  createCronWorkflowController,
  createRanAnnotationController,
  createCanvasQueueController,
  createCanvasResultController,
];
