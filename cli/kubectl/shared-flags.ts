// Flags that several subcommands of `kubectl arpeggio` share, each with its help text.

export const outputFlag = ['-o, --output <format>', 'json, yaml, name or wide'] as const;
export const parameterFlag = [
  '-p, --parameter <name=value...>',
  "the value of a template's parameter: text, or JSON for other types; may be repeated",
] as const;
export const installNamespaceFlag = [
  '--arpeggio-namespace <name>',
  'the namespace in which Arpeggio is installed; default: that of its data API, else arpeggio-system',
] as const;
export const noCacheFlag = [
  '--no-cache',
  'ignore cached results: run the tasks again and replace their cache entries',
] as const;
export const followFlags = [
  ['-w, --watch', 'show the run until it ends; the exit code is its outcome'],
  ['--wait', 'wait until the run ends; the exit code is its outcome'],
  ['--logs', 'print the logs of its tasks until the run ends; the exit code is its outcome'],
] as const;
