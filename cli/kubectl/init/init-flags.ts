/**
 * The flags of `kubectl arpeggio init`, which generates manifests for the Celery app in an image. `subcommands.ts`
 * registers them, and `init-options.ts` reads their values.
 */
export const initFlags = [
  ['--app <name>', 'the Celery app, as passed to celery -A'],
  ['--apply', "create the objects in the namespace instead of printing them; the app's beat schedule is left out"],
  ['--name <name>', 'the name of the pool; default: the name of the app'],
  ['--pool-per-queue', 'print one pool for each queue, instead of one for all'],
  ['--connection <name>', 'the connection Secret; default: arpeggio'],
  ['--env <name=value...>', 'an environment variable; may be repeated'],
  ['--env-from <source...>', 'environment variables from secret/NAME or configmap/NAME; may be repeated'],
  ['--mount <source:folder...>', 'secret/NAME, configmap/NAME, pvc/NAME or emptydir; may be repeated'],
  ['--image-pull-secret <name...>', 'a Secret with credentials for the registry; may be repeated'],
  ['--serviceaccount <name>', 'the ServiceAccount of the pods'],
  ['--run-as-user <number>', 'the UID that the pods run as, never root; default: 1000'],
  ['--python <command>', 'the command that starts Python, such as "poetry run python"; default: python, else python3'],
  ['--no-entrypoint', "do not run the image's ENTRYPOINT"],
  ['--timeout <duration>', 'how long to wait for the pod that inspects the app; default: 10m'],
] as const;
