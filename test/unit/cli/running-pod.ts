// Builds what `kubectl exec` shows of a running container, and finds its workers.
import { findWorkers } from '#cli/kubectl/init/from/find-workers.ts';
import { parseProcessList } from '#cli/kubectl/init/from/process-list.ts';
import { sourceObjectsOf } from '#cli/kubectl/init/from/workload.ts';

/** The words and the variables of a process, with blanks between them, and the rest of its status. */
export type ListedProcess = readonly [
  words: string,
  variables?: string,
  status?: { user?: number; parent?: number; isWorker?: boolean },
];

export const podVariables = 'HOME=/home/app KUBERNETES_SERVICE_HOST=10.0.0.1';

/** The first process has the id 1, and is the parent of the others. */
export function containerWith(processes: readonly ListedProcess[], variables = podVariables) {
  const records = processes.map(([words, own = '', { user = 7, parent, isWorker } = {}], at) =>
    [
      `/proc/${at + 1}`,
      words.startsWith('[') ? words : words.replaceAll(' ', '\0'),
      own.replaceAll(' ', '\0'),
      `PPid:\t${parent ?? Math.min(at, 1)}\nUid:\t${user}\t${user}\nSigCgt:\t${isWorker ? '4207' : '0002'}`,
      `${at + 1} (a) ${'0 '.repeat(19)}${at}`,
      '/src\n',
    ].join('\x02'),
  );
  const output = [`pod-1\n\x02${variables.replaceAll(' ', '\0')}`, ...records].join('\x01');
  return { pod: 'pod-1', name: 'main', ...parseProcessList(output) };
}

/** The workers and beats of deployment/jobs. */
export function foundIn(command: readonly string[], container: ReturnType<typeof containerWith>) {
  const spec = { template: { spec: { containers: [{ name: 'main', image: 'shop:1', command }] } } };
  const objects = sourceObjectsOf([{ kind: 'Deployment', metadata: { name: 'jobs' }, spec }]);
  const source = { name: 'jobs', objects, selected: ['deployment/jobs'], running: [container], notices: [] };
  return findWorkers(source, false);
}

export const found = (command: readonly string[], ...processes: readonly ListedProcess[]) =>
  foundIn(command, containerWith(processes));
