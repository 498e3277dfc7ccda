/**
 * The flags of `kubectl arpeggio init`, which generates manifests for the Celery app in an image. `subcommands.ts`
 * registers them, and `init-options.ts` reads their values.
 */
export const initFlags = [
  [
    '--from <source>',
    'convert existing workers: deployment/NAME, statefulset/NAME, a file of manifests, or - for stdin',
  ],
  [
    '--follow',
    "with --from, write a pool that runs the workload's own pod and command, and follows the chart's upgrades",
  ],
  ['--worker <name...>', 'with --from FILE, convert this workload, also if a script hides Celery; may be repeated'],
  ['--no-inspect', 'with --from, start no pod and run nothing in the old one, to ask the app for its settings'],
  [
    '--app <name>',
    "the Celery app, as passed to celery -A; with --follow, the pool then replaces the container's command",
  ],
  ['--apply', "create the objects in the namespace instead of printing them; the app's beat schedule is left out"],
  ['--name <name>', 'the name of the pool; default: the name of the app, or with --from NAME-pool'],
  ['--pool-per-queue', 'print one pool for each queue, instead of one for all'],
  ['--queue <name...>', 'serve these queues, as with celery worker -Q; may be repeated'],
  ['--gpus <count>', 'the GPUs of each pod, such as 1 or amd.com/gpu=1'],
  ['--requests <list>', 'the resources that each pod requests, such as cpu=500m,memory=1Gi'],
  ['--limits <list>', 'the resource limits of each pod, such as memory=2Gi'],
  [
    '--pod-label <name=value...>',
    "a label of the pods, which must be in the chart's allowedPodLabels; may be repeated",
  ],
  ['--connection <name>', 'the connection Secret; default: arpeggio'],
  ['--env <name=value...>', 'an environment variable; may be repeated'],
  ['--env-from <source...>', 'environment variables from secret/NAME or configmap/NAME; may be repeated'],
  ['--mount <source:folder...>', 'secret/NAME, configmap/NAME, pvc/NAME or emptydir; may be repeated'],
  ['--image-pull-secret <name...>', 'a Secret with credentials for the registry; may be repeated'],
  ['--serviceaccount <name>', 'the ServiceAccount of the pods'],
  ['--run-as-user <number>', 'the UID that the pods run as, never root; default: 1000'],
  [
    '--python <command>',
    'the command that starts Python, such as "poetry run python"; default: python, .venv/bin/python, python3, uv or Poetry',
  ],
  ['--no-entrypoint', "do not run the image's ENTRYPOINT"],
  ['--timeout <duration>', 'how long to wait for the pod that inspects the app; default: 10m, or with --from 3m'],
] as const;

/** Whether the value of `init --from` names an object of the cluster. Anything else is a file. */
export function isWorkloadReference(from: string): boolean {
  return /^(deploy(ments?)?|statefulsets?|sts)(\.apps)?\/[^/]+$/i.test(from) && !/\.(ya?ml|json)$/.test(from);
}
