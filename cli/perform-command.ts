// Dispatches an `arpeggio` command line to the code of its command, and turns a usage error into a message and an exit
// code.
import { plainText } from '#core/base/plain-text.ts';
import { performCheck } from './check/check-command.ts';
import { commandOptions, parseCommand, type Command } from './command.ts';
import { exitCodes, Unusable, type ExitCode } from './exit-code.ts';
import { performFromCelery } from './from-celery/from-celery-command.ts';
import { performRun } from './local/run-command.ts';
import { openTerminal, type Terminal } from './show/terminal.ts';
import { usageOf } from './usage.ts';
import { version } from './version.ts';

async function perform(command: Command, terminal: Terminal): Promise<ExitCode> {
  switch (command.does) {
    case 'Help': {
      const text = usageOf(command.about);
      if (text === undefined)
        throw new Unusable(
          `there is no command ${command.about ?? ''}; there are ${Object.keys(commandOptions).join(', ')}`,
        );
      terminal.out(text);
      return exitCodes.Succeeded;
    }
    case 'Version':
      terminal.out(`${version()}\n`);
      return exitCodes.Succeeded;
    case 'Run':
      return performRun(command, terminal);
    case 'Check':
      return performCheck(command, terminal);
    case 'FromCelery':
      return performFromCelery(command, terminal);
  }
}

/** Parses the arguments, runs the command, and returns its exit code. */
export async function performCommand(argv: readonly string[]): Promise<ExitCode> {
  const mayColour = !argv.includes('--no-color');
  const terminal = openTerminal(mayColour);
  try {
    return await perform(parseCommand(argv), terminal);
  } catch (error) {
    if (!(error instanceof Unusable)) throw error;
    terminal.err(`arpeggio: ${plainText(error.message)}\n`);
    return exitCodes.Unusable;
  }
}
