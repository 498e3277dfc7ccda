// Lists the processes of a running container, and writes the command that runs a program as one of them would.
import { posix } from 'node:path';

export type Environment = Readonly<Record<string, string>>;

export interface RunningProcess {
  readonly pid: string;
  readonly parent: string | undefined;
  readonly words: readonly string[];
  /** Empty if the process has overwritten them with its title, or if they may not be read. */
  readonly variables: Environment;
  /** Empty if it may not be read. */
  readonly folder: string;
  readonly user: number;
  /** The primary group comes first. */
  readonly groups: readonly number[];
  /** Its interpreter. Undefined if it is no Python program. */
  readonly python: string | undefined;
  /** Whether it catches HUP, INT, QUIT, USR1 and TERM and not USR2, as a Celery worker does. */
  readonly hasWorkerSignals: boolean;
  /** Whether the container's own user may not look into it. Even root may not, until it takes the process's user. */
  readonly isForeign: boolean;
}

export interface RunningContainer {
  readonly pod: string;
  readonly name: string;
  readonly hostname: string;
  /** The variables with which the container starts. */
  readonly variables: Environment;
  /** Without those of `kubectl exec` and of probes. */
  readonly processes: readonly RunningProcess[];
}

/** Needs only `sh` and `cat`. The mounts exclude the processes of other containers, which a pod may share. */
export const processListScript: string = String.raw`exec 2>/dev/null
cat /proc/sys/kernel/hostname; printf '\002'; cat /proc/$$/environ; read -r own </proc/$$/mountinfo
for p in /proc/[0-9]*; do
  read -r mount <$p/mountinfo && [ "$mount" = "$own" ] || continue
  printf '\001%s' $p; for f in cmdline environ status stat; do printf '\002'; cat $p/$f; done
  printf '\002'; (cd -P $p/cwd && pwd); printf '\002'; grep -m1 setproctitle $p/maps
done; true`;

export function parseProcessList(output: string): Omit<RunningContainer, 'pod' | 'name'> {
  const [[hostname = '', variables = ''] = [], ...records] = output.split('\x01').map((each) => each.split('\x02'));
  const startOf = ([, , , , stat = '']: readonly string[]) => Number(stat.replace(/.*\) /s, '').split(' ')[19]);
  const all = records
    .filter(([, cmdline, , status]) => cmdline && status)
    .toSorted((one, other) => startOf(one) - startOf(other))
    .map(parseProcess);
  // The container's command has no parent, and neither has what the kubelet runs there later.
  const visitors = all.filter(({ parent }) => parent === '0').slice(1);
  const processes = all.filter((each) => !lineageOf(each, all).some((one) => visitors.includes(one)));
  return { hostname: hostname.trim(), variables: environmentOf(variables), processes };
}

function parseProcess(record: readonly string[]): RunningProcess {
  const [path = '', cmdline = '', environ = '', status = '', , folder = '', library] = record;
  const field = (name: string) => new RegExp(`^${name}:(.*)`, 'm').exec(status)?.[1]?.match(/\w+/g) ?? [];
  const words = cmdline.replace(/\0+$/, '').split('\0');
  const hasTitle = /^\[celery(d:| beat)/.test(cmdline);
  // A title hides the interpreter, but the library that sets the title is in its virtualenv.
  const prefix = /(\/\S*)(?<!\.local)\/lib(64)?\/python[^/]*\/site-packages\//.exec(String(library))?.[1];
  const ofTitle = prefix === undefined ? 'python3' : `${prefix}/bin/python3`;
  return {
    pid: posix.basename(path),
    parent: field('PPid')[0],
    words,
    // The end of a title may look like a variable.
    variables: hasTitle ? {} : environmentOf(environ),
    folder: folder.trim(),
    user: Number(field('Uid')[1]),
    groups: [...field('Gid').slice(1, 2), ...field('Groups')].map(Number),
    python: hasTitle ? ofTitle : words.slice(0, 1).find((word) => /(^|\/)(python|pypy)[^/ ]*$/.test(word)),
    hasWorkerSignals: /[46][26].[7f]$/.test(field('SigCgt').join()),
    isForeign: folder === '',
  };
}

function environmentOf(text: string): Environment {
  return Object.fromEntries(
    [...text.matchAll(/(?<=^|\0)(\w+)=([^\0]*)/g)].map(([, name = '', value = '']) => [name, value]),
  );
}

export const showsVariables = (process: RunningProcess | undefined): boolean =>
  Object.keys({ ...process?.variables }).length > 0;

/** The process, its parent, and so on. */
export function lineageOf(process: RunningProcess, all: readonly RunningProcess[]): readonly RunningProcess[] {
  const parent = all.find(({ pid }) => pid === process.parent);
  return [process, ...(parent === undefined ? [] : lineageOf(parent, all))];
}

/** The words that run a command with the user, folder and variables of a Python process, and with `added`. */
export function asProcess(process: RunningProcess, added: Environment = {}): readonly string[] {
  const { pid, user, groups, folder, python = 'python3', isForeign } = process;
  const own = `dict(e.split("=", 1) for e in os.fsdecode(open("/proc/${pid}/environ", "rb").read()).split("\\0") if "=" in e[1:])`;
  const statements = [
    'import os, sys',
    isForeign && `os.geteuid() or (os.setgroups([${groups.join()}]), os.setgid(${groups[0]}), os.setuid(${user}))`,
    folder !== '' && `os.chdir(${JSON.stringify(folder)})`,
    `os.execvpe(sys.argv[1], sys.argv[1:], {**${showsVariables(process) ? own : 'os.environ'}, **${JSON.stringify(added)}})`,
  ];
  // The container's PATH and folder may not lead to the interpreter.
  const start = isForeign || posix.isAbsolute(python) ? python : `/proc/${pid}/exe`;
  return [start, '-S', '-c', statements.filter(Boolean).join('; ')];
}
