// `npm test` loads this before anything else. So a machine hears all that it lacks before the first download.
import { lacksOf, stopIfLacking } from './machine-needs.mjs';
import { thisMachine } from './this-machine.mjs';

// The suites follow the path of the program that scripts/start.mjs is to run.
stopIfLacking(lacksOf(process.argv.slice(3), thisMachine()).lacks);
