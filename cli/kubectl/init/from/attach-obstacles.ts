// Finds why the launcher could not attach to a worker that its container's own command starts.
import type { FoundProcesses, Process } from './find-workers.ts';
import { lineageOf, showsVariables } from './process-list.ts';

/** What a command may show, in the manifest or as the running worker's command line. */
const signs = [
  [/\bmulti +(re)?start\b/, 'celery multi starts the worker in the background'],
  [/\bpython[\d.]* +(-[a-zB]+ +)*-[a-zB]*[IES]/, 'Python ignores PYTHONPATH, through which a pool reaches the worker'],
  [/\b(env +(-i?|--ignore-environment) |su +(-l?|--login) )[^;&|\n]*celery/, 'it clears the environment'],
  [
    /\bsudo +(?!(?=(-\S+ +(\w\S* +)?)*(-[a-zA-Z]*E|--preserve-env ))[^;&|\n]*--preserve-env=\S*PYTHONPATH)[^;&|\n]*celery/,
    'sudo clears the environment unless it has both -E and --preserve-env=PYTHONPATH',
  ],
] as const;
/** Tracers put a folder of their own before PYTHONPATH, and keep the rest. */
const tracerFolder = /\/(bootstrap|auto_instrumentation)$/;

/** Undefined if no obstacle is known. */
export function whyNotAttachable(worker: Process, { workers }: FoundProcesses): string | undefined {
  const { container, command, running } = worker;
  const started = running?.process === undefined ? [] : lineageOf(running.process, running.container.processes);
  const text = [[...container.command, ...container.args], ...started.map(({ words }) => words)]
    .map((words) => words.join(' '))
    .join(' ; ');
  return [
    workers.some((each) => each !== worker && each.container === container) && 'it starts several workers',
    command.options.has('--detach') && 'it has --detach',
    ...signs.map(([sign, why]) => sign.test(text) && why),
    clearsEnvironment(worker) && 'it clears the environment',
    overwritesPythonPath(worker, text) && 'it overwrites PYTHONPATH instead of appending to it',
    worker.lacksShell === true && 'its image has no sh',
  ].find((each) => each !== false);
}

function clearsEnvironment({ running }: Process): boolean {
  const names = Object.keys({ ...running?.process?.variables });
  return showsVariables(running?.process) && !names.some((name) => name.startsWith('KUBERNETES_'));
}

function overwritesPythonPath({ running }: Process, command: string): boolean {
  const own = running?.process?.variables['PYTHONPATH'];
  if (own === undefined) return /\bPYTHONPATH=(?!\S*\$[{(]?PYTHONPATH)/.test(command);
  const inherited = running?.container.variables['PYTHONPATH'];
  if (inherited) return !own.includes(inherited);
  // Appending to a variable that is not set leaves an empty entry.
  const entries = own.split(':').filter((entry) => !tracerFolder.test(entry));
  return entries.length > 0 && !entries.includes('');
}
