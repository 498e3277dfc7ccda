// The Celery part of `npm run demo`: builds and deploys `examples/celery-app` (a Django site, its Redis and its pools),
// and runs its canvases as Workflows, natively, and from the site.
import { join } from 'node:path';
import type { Cluster } from '../cluster/cluster.ts';
import { CELERY_APP_IMAGE, type Image } from '../cluster/images.ts';
import { buildUserImage } from '../cluster/user-image.ts';
import { ROOT } from '../../scripts/command.ts';
import type { Kubectl } from './kubectl.ts';
import { applyPools, applyWorkflows } from './run-examples.ts';

/** The namespace of `examples/celery-app`. Its `redis.yaml` refers to this name. */
export const CELERY_NAMESPACE = 'celery-app';

const folder = join(ROOT, 'examples/celery-app');

/** Builds the app's image as its Dockerfile says. */
export function buildCeleryImage(): Promise<Image> {
  return buildUserImage(folder, CELERY_APP_IMAGE);
}

/** Builds the app's image and loads it into every node, unless nodes pull their images. */
export async function loadCeleryImage(cluster: Cluster): Promise<void> {
  if (cluster.takesImages) await cluster.loadImage(await buildCeleryImage());
}

/** Deploys the app's Redis and its site, and creates its queues and pools, which start without pods. */
export async function applyCeleryApp(kubectl: Kubectl): Promise<void> {
  const namespace = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: CELERY_NAMESPACE } };
  await kubectl.run(['apply', '-f', '-'], JSON.stringify(namespace));
  await applyFile(kubectl, 'redis.yaml');
  await applyPools(kubectl, CELERY_NAMESPACE, join(folder, 'pools.yaml'));
  // The site of an earlier demo run would keep running with the old image.
  await kubectl.run(['delete', '-n', CELERY_NAMESPACE, '--ignore-not-found', '-f', join(folder, 'site.yaml')]);
  await applyFile(kubectl, 'site.yaml');
}

/** Applies the Workflow versions of the app's canvases. */
export function applyCeleryWorkflows(kubectl: Kubectl): Promise<void> {
  return applyWorkflows(kubectl, CELERY_NAMESPACE, [join(folder, 'workflow.yaml')]);
}

/** Runs the native canvases as any program of the app would: in a pod that only knows the broker. Returns its output. */
export async function runNativeCanvases(kubectl: Kubectl): Promise<string> {
  const output = await kubectl.run(['exec', '-n', CELERY_NAMESPACE, 'deployment/site', '--', 'python', 'canvases.py']);
  return output.trim();
}

/** A Python script that sends the same request as the site's button, and polls until the canvas has ended. */
const SUBMIT_AND_POLL_SCRIPT = `
import json, time
from urllib.request import urlopen
started = json.load(urlopen("http://localhost:8000/start", data=b""))
shown, until = {"ready": False}, time.monotonic() + 300
while not shown["ready"] and time.monotonic() < until:
    time.sleep(0.2)
    shown = json.load(urlopen("http://localhost:8000/runs/" + started["id"]))
print(json.dumps({"workflow": started["workflow"], **shown}))`;

export interface SiteRun {
  /** Null if the canvas ran natively. */
  readonly workflow: string | null;
  readonly state: string;
  readonly result?: unknown;
}

export async function runCanvasOfSite(kubectl: Kubectl): Promise<SiteRun> {
  const output = await kubectl.run([
    'exec',
    '-n',
    CELERY_NAMESPACE,
    'deployment/site',
    '--',
    'python',
    '-c',
    SUBMIT_AND_POLL_SCRIPT,
  ]);
  return JSON.parse(output) as SiteRun;
}

async function applyFile(kubectl: Kubectl, file: string): Promise<void> {
  await kubectl.run(['apply', '-n', CELERY_NAMESPACE, '-f', join(folder, file)]);
  const deployment = file.replace('.yaml', '');
  await kubectl.run(['rollout', 'status', '-n', CELERY_NAMESPACE, `deployment/${deployment}`, '--timeout=300s']);
}
