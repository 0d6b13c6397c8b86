// Stands in for `jsh`, the shell of a WebContainer. Like a terminal, it echoes input, handles Backspace and Ctrl+C, and
// passes whole lines on. Each command line runs in the system's shell, with pipes instead of a terminal device.
import { spawn } from 'node:child_process';
import { basename } from 'node:path';
import process from 'node:process';
import { setTimeout } from 'node:timers';

const folder = process.cwd();
/** @param {string} text */
const print = (text) => process.stdout.write(text);
/** @param {string} name */
const signal = (name) => process.argv.includes('--osc') && print(`\u001B]654;${name}\u0007`);
const prompt = () => {
  signal('prompt');
  print(`~/${basename(folder)} $ `);
};
let isInteractive = false;
let line = '';
/** @type {import('node:child_process').ChildProcessWithoutNullStreams | undefined} */
let command;

/** @param {string} text */
function run(text) {
  if (text === 'exit') process.exit(0);
  command = spawn(text || ':', { shell: true, cwd: folder });
  for (const stream of [command.stdout, command.stderr]) stream.setEncoding('utf8').on('data', print);
  command.stdin.on('error', () => undefined);
  command.on('error', ({ message }) => print(`jsh: ${message}\n`));
  command.on('close', () => {
    command = undefined;
    prompt();
  });
}

/** @type {Record<string, () => void>} */
const keys = {
  '\r'() {
    print('\n');
    if (command) command.stdin.write(`${line}\n`);
    else run(line.trim());
    line = '';
  },
  '\u007F'() {
    if (line !== '') print('\b \b');
    line = line.slice(0, -1);
  },
  '\u0003'() {
    print('^C\n');
    line = '';
    // As a terminal does, signal the whole process group. The host made this process its leader.
    if (command) process.kill(-process.pid, 'SIGINT');
    else prompt();
  },
};

process.on('SIGINT', () => undefined);
process.stdin.setEncoding('utf8').on('data', (text) => {
  if (!isInteractive) return;
  for (const character of String(text)) {
    if (character in keys) keys[character]?.();
    else if (character >= ' ') {
      line += character;
      print(character);
    }
  }
});
// Input that arrives earlier is lost.
setTimeout(() => {
  isInteractive = true;
  signal('interactive');
  prompt();
}, 300);
