import { expect, test } from 'vitest';
import { documentedInstalls, installCommandsIn, ways } from '../../integration/install/documented-installs.ts';

test('every install command of the manual is run by a test in test/integration/install', () => {
  const isTaken = (command: string): boolean => Object.values(ways).some((way) => way.test(command));
  expect(documentedInstalls().filter(({ command }) => !isTaken(command))).toEqual([]);
});

test.each(Object.entries(ways))(
  'the manual still has a command for each installation method that is tested: %s',
  (_name, way) => {
    expect(documentedInstalls(way)).not.toEqual([]);
  },
);

test('the docs test finds install commands in code blocks, lists and sentences, but ignores a command without a package to install', () => {
  const page = [
    'Run `brew install\narpeggio`, not `helm upgrade` or `pip install --user` or `npm install git+…`.',
    '1. Then:',
    '   ```sh',
    '   $ sudo helm install a \\',
    '     --set b=c',
    '   kubectl get pods',
    '   ```',
  ].join('\n');
  expect(installCommandsIn(page)).toEqual(['sudo helm install a \\\n     --set b=c', 'brew install arpeggio']);
});
