/**
 * The flags of `kubectl arpeggio init`, which generates manifests for the Celery app in an image. `subcommands.ts`
 * registers them, and `init-options.ts` reads their values.
 */
export const initFlags = [
  ['--app <name>', 'the app, as after celery -A'],
  ['--apply', 'create them in the namespace instead of printing them; a schedule of the app is left out'],
  ['--name <name>', 'the name of the pool; default: that of the app'],
  ['--pool-per-queue', 'print one pool for each queue, instead of one for all'],
  ['--connection <name>', 'the connection Secret; default: arpeggio'],
  ['--env <name=value...>', 'a variable; may be repeated'],
  ['--env-from <source...>', 'the variables of secret/NAME or configmap/NAME; may be repeated'],
  ['--mount <source:folder...>', 'secret/NAME, configmap/NAME, pvc/NAME or emptydir; may be repeated'],
  ['--image-pull-secret <name...>', 'a Secret with credentials for the registry; may be repeated'],
  ['--serviceaccount <name>', 'the ServiceAccount of the pods'],
  ['--run-as-user <number>', 'the user of the pods, never root; default: 1000'],
  ['--python <command>', 'what starts Python, such as "poetry run python"; default: python, else python3'],
  ['--no-entrypoint', "do not run the image's ENTRYPOINT"],
  ['--timeout <duration>', 'how long the pod may take; default: 10m'],
] as const;
