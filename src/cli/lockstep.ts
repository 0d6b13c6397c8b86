/** The entry of the command line. Exit codes: 0 for success, 1 for a failed command, 2 for a usage error. */
import { runProgram } from './program.ts';

await runProgram(process.argv.slice(2));
