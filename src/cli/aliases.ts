import { authorCommands } from './definitions/author-commands.ts';
import type { CliCommands } from './definitions/shared.ts';
import { teacherCommands } from './definitions/teacher-commands.ts';

const { course, kata, lesson } = authorCommands;
const { grade, merge, withdraw } = teacherCommands;

/** The spellings of earlier releases, which the help does not list. Courses have them in scripts: never remove any. */
export const aliases: CliCommands = {
  check: course.commands.check,
  kata: { ...kata, commands: { grade, merge, withdraw, schema: course.commands.schema } },
  lessons: { ...lesson, commands: { ...lesson.commands, begin: lesson.commands.new } },
};
