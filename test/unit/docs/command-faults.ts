import { globSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { CommanderError } from 'commander';
import { errorText } from '#core/base/error-text.ts';
import { parseCommand } from '../../../cli/parse-command.ts';
import { toCommanderSyntax } from '../../../cli/kubectl/cluster-options.ts';
import { buildProgram } from '../../../cli/kubectl/program.ts';
import type { Subcommand } from '../../../cli/kubectl/subcommand.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { parseDeployRequest } from '../../../tools/deploy/request.ts';
import { requestOf } from '../../../tools/test-run/request.mjs';
import type { PageCommand } from './page-code.ts';
import { setFaults } from './set-faults.ts';

type Faults = readonly string[];

const read = (path: string): string => readFileSync(join(REPOSITORY, path), 'utf8');
const { scripts } = JSON.parse(read('package.json')) as { scripts: Readonly<Record<string, string>> };
const isPlaceholder = (word: string): boolean => /^([A-Z][A-Z_]*|<.*>)$/.test(word);

/** What our programs would refuse of a command, found without running it. */
export function commandFaults({ words, isInSentence }: PageCommand): Faults {
  const given = words.filter((word) => !/^(…|\[.*|.*\])$/.test(word));
  // A command that is only named may lack the value of its last option, and its operand.
  const isPartial = isInSentence || given.length < words.length;
  const endings = isPartial ? [[], ['VALUE'], ['VALUE', 'FILE']] : [[]];
  const isAccepted = endings.some((ending) => programFaults([...given, ...ending]).length === 0);
  return [...(isAccepted ? [] : programFaults(given)), ...setFaults(words), ...pathFaults(words)];
}

function programFaults([program, ...words]: readonly string[]): Faults {
  if (program === 'arpeggio') return cliFaults(words);
  if (program === 'kubectl' && words[0] === 'arpeggio') return pluginFaults(words.slice(1));
  if (program !== 'npm') return [];
  const [verb, ...rest] = words.filter((word, at) => at > 1 || !['-s', '--silent'].includes(word));
  if (verb === 'test') return scriptFaults([verb, ...rest]);
  return verb === 'run' ? scriptFaults(rest) : [];
}

function cliFaults(words: readonly string[]): Faults {
  if (isPlaceholder(words[0] ?? '')) return [];
  try {
    parseCommand(words);
    return [];
  } catch (error) {
    const [, refusedValue = ''] = /^--\S+ is (\S+);/.exec(errorText(error)) ?? [];
    return isPlaceholder(refusedValue) ? [] : [errorText(error)];
  }
}

function pluginFaults(words: readonly string[]): Faults {
  if (words.length === 0 || isPlaceholder(words[0] ?? '')) return [];
  const faults: string[] = [];
  const program = buildProgram({ out: () => undefined, err: () => undefined }, (subcommand, [action]) => {
    faults.push(...actionFaults(subcommand, action));
    return Promise.resolve();
  });
  try {
    program.parse(toCommanderSyntax(words), { from: 'user' });
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    if (error.exitCode !== 0) faults.push(error.message);
  }
  return faults;
}

/** The summary of a command such as `dead` lists its actions. */
function actionFaults({ usage, summary }: Subcommand, action: string | undefined): Faults {
  const [, name] = /^(\w+) \[(?:view|action)\]/.exec(usage) ?? [];
  if (name === undefined || action === undefined || isPlaceholder(action)) return [];
  const actions = [...summary.matchAll(new RegExp(`\\b${name} (\\w+)`, 'g'))].map(([, word]) => word);
  return actions.includes(action) ? [] : [`${name} has no ${action}`];
}

function scriptFaults([name, ...rest]: readonly string[]): Faults {
  if (name === undefined || isPlaceholder(name)) return [];
  const script = scripts[name];
  if (script === undefined) return [`package.json has no script ${name}`];
  const end = rest.includes('--') ? rest.indexOf('--') : rest.length;
  const taken = rest.slice(0, end).find((word) => word.startsWith('-'));
  if (taken !== undefined) return [`npm takes ${taken} for itself, unless -- stands before it`];
  const words = rest.toSpliced(end, 1);
  if (name === 'arpeggio') return cliFaults(words);
  if (name === 'deploy') return deployFaults(words);
  if (name !== 'test') return toolFaults(script, words);
  const unknown = requestOf(words).unknown.filter((word) => !isPlaceholder(word));
  return unknown.map((word) => `npm test does not know ${word}`);
}

function deployFaults(words: readonly string[]): Faults {
  const silent = { writeOut: () => undefined, writeErr: () => undefined };
  try {
    parseDeployRequest(isPlaceholder(words[0] ?? '') ? words.with(0, 'registry.example') : words, silent);
    return [];
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    return error.exitCode === 0 ? [] : [error.message];
  }
}

/** Importing a tool would run it, so its options are read from its usage, in its file or one beside it that it imports. */
function toolFaults(script: string, words: readonly string[]): Faults {
  const entry = script.split(' ').findLast((word) => /\.m?[jt]s$/.test(word)) ?? '';
  const imported = [...read(entry).matchAll(/ from '(\.\/[^']+)'/g)].map(([, to = '']) => join(dirname(entry), to));
  const sources = [entry, ...imported].map(read);
  const usage = sources.flatMap((text) => text.match(/(?<=usage = `)(?:\\`|[^`])+/gi) ?? []).join('\n') || read(entry);
  const known = ['--help', ...(usage.match(/--[a-z][a-z-]*/g) ?? [])];
  const options = words.flatMap((word) => /^--[a-z][a-z-]*/.exec(word) ?? []);
  const [command = '-'] = words;
  const lacksCommand = usage.includes('-- <command>') && /^[a-z]/.test(command) && !usage.includes(`\n  ${command} `);
  return [...(lacksCommand ? [command] : []), ...options.filter((option) => !known.includes(option))].map(
    (word) => `the usage of ${entry} has no ${word}`,
  );
}

const made = ['dist', 'node_modules'];
const folders = readdirSync(REPOSITORY).filter((name) => !made.includes(name) && !name.startsWith('.'));

function pathFaults([program = '', ...words]: readonly string[]): Faults {
  if (!/^(arpeggio|kubectl|npm|node|helm|docker|pip|python3?|cat|cp|cd)$/.test(program)) return [];
  return words
    .map((word) => word.replace(/^[\w-]+=/, '').replace(/^\.\//, ''))
    .filter((path) => path.includes('/') && folders.includes(path.split('/')[0] ?? ''))
    .filter((path) => !/[…<$:]|\/[A-Z]+(\/|$)/.test(path) && globSync(path, { cwd: REPOSITORY }).length === 0)
    .map((path) => `the repository has no ${path}`);
}
