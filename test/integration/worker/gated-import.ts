import { existsSync } from 'node:fs';
import { setTimeout as rest } from 'node:timers/promises';

// As a module that loads a model.
while (!existsSync(process.env['IMPORT_GATE'] ?? '')) await rest(20);

export const greet = (): string => 'hello';
