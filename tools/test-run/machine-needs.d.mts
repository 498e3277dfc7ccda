import type { Machine } from './this-machine.mjs';

export function lacksOf(suites: readonly string[], machine: Machine): { packages: string[]; lacks: string[] };
export function stopIfLacking(lacks: readonly string[]): void;
