// Keeps literal credentials out of what `init --from` prints. They move to a Secret, by a command that reads them from
// the cluster.
import { isCredential } from '#core/celery/command-line/credentials.ts';
import { shellQuote } from '#core/reports/why/suggested-commands.ts';
import { decision, type WithNotices } from '../notices.ts';
import { isCustomKind, podSelectorOf, titleOf, type Container, type Workload } from './workload.ts';

/** Commands that print the values of a deployed container. `kubectl` includes the flags that select its namespace. */
export class ContainerReader {
  readonly #get: string;
  readonly #path: string;
  readonly #variables: readonly string[];
  readonly #exec: string;

  constructor(kubectl: string, workload: Workload, container: string) {
    const { containers, initContainers } = workload.spec.template.spec;
    const own = [...containers, ...initContainers].filter(({ name }) => name === container);
    this.#variables = own.flatMap(({ env }) => env.map(({ name }) => name));
    const isInit = initContainers.some(({ name }) => name === container);
    this.#get = `${kubectl} get ${shellQuote(titleOf(workload))}`;
    this.#path = `.spec.template.spec.${isInit ? 'initContainers' : 'containers'}[?(@.name=="${container}")]`;
    // kubectl finds the pods only of the kinds that Kubernetes itself has.
    const pod = `"$(${kubectl} get pod -l ${shellQuote(podSelectorOf(workload))} -o name | head -n 1)"`;
    this.#exec = `${kubectl} exec ${isCustomKind(workload) ? pod : shellQuote(titleOf(workload))} -c ${shellQuote(container)} --`;
  }

  fields(...paths: readonly string[]): string {
    return `${this.#get} -o ${shellQuote(`jsonpath=${paths.map((path) => `{${this.#path}.${path}}`).join(' ')}`)}`;
  }

  /** Only a running container has a value in which Kubernetes has replaced `$(NAME)` and `$$`, or chosen among duplicates. */
  variable(name: string, value: string): string {
    if (/\$[($]/.test(value) || this.#variables.filter((each) => each === name).length > 1)
      return `${this.#exec} printenv ${shellQuote(name)}`;
    return this.fields(`env[?(@.name=="${name}")].value`);
  }
}

/** The value of a Secret's key: a text, or a command that prints it. */
export type SecretValue = { readonly text: string } | { readonly command: string };

/** The lines of a shell command. It creates nothing if a value cannot be read, as an empty key would be hard to notice. */
export function secretCommand(create: string, keys: readonly (readonly [string, SecretValue])[]): readonly string[] {
  const reads = keys.flatMap(([, value], at) => ('command' in value ? [`value${at}="$(${value.command})" &&`] : []));
  const literals = keys.map(
    ([key, value], at) =>
      `--from-literal=${shellQuote(key)}=${'text' in value ? shellQuote(value.text) : `"\${value${at}:?}"`}`,
  );
  const lines = [...reads, create, ...literals];
  return reads.length === 0 ? lines : ['(', ...lines, ')'];
}

type Literals = Partial<Pick<Container, 'env' | 'command' | 'args'>>;

/** Collects the credentials of a pool's containers for one Secret. */
export class CredentialSecret {
  /** The command that prints the value of each key. */
  readonly keys = new Map<string, string>();
  readonly name: string;

  constructor(name: string) {
    this.name = name;
  }

  /** Returns the container with references instead of credentials. Their keys begin with `prefix`. */
  takeFrom<T extends Literals>(container: T, reader: ContainerReader, prefix: string): WithNotices<T> {
    const reference = (name: string, command: string) => {
      this.keys.set(prefix + name, command);
      return { name, valueFrom: { secretKeyRef: { name: this.name, key: prefix + name } } };
    };
    const env = (container.env ?? []).map((variable) => {
      const { name, value = '' } = variable;
      return isCredential(name, value) ? reference(name, reader.variable(name, value)) : variable;
    });
    const unexpanded: string[] = [];
    const [command, args] = (['command', 'args'] as const).map((field) =>
      container[field]?.map((word, at, words) => {
        const before = words[at - 1] ?? '';
        const isValue = /^-[\w.-]+$/.test(before) && !word.startsWith('-');
        if (!isCredential(isValue ? before.replace(/^-a$/, 'auth') : '', word)) return word;
        const name = `${field.toUpperCase()}_${at}`;
        if (/\$\(\w+\)/.test(word)) unexpanded.push(prefix + name);
        env.push(reference(name, reader.fields(`${field}[${at}]`)));
        return `$(${name})`;
      }),
    );
    return {
      value: { ...container, command, args, env: env.length === 0 ? undefined : env },
      notices: unexpanded.flatMap((key) =>
        decision(`Kubernetes replaces no $(NAME) in a Secret. Do that in its key ${key}.`),
      ),
    };
  }
}
