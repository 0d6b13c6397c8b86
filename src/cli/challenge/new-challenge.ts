import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { challengesDir } from '../../loaders/challenges/challenges.ts';
import { displayPath } from '../../loaders/problems.ts';
import { root } from '../../loaders/root.ts';
import { newFolder } from '../scaffold.ts';

/** `challenge new`: creates a small, complete challenge and returns the next steps. */
export async function newChallenge(slug: string, hasHandlers = false): Promise<string> {
  const dir = newFolder(challengesDir, slug);
  await cp(join(root, 'src/cli/templates', hasHandlers ? 'handlers' : 'challenge'), dir, { recursive: true });
  return `${displayPath(dir)}: created a complete example challenge, ${hasHandlers ? 'a count of likes' : 'a product catalogue'}. To make it your own, edit:

  1. challenge.yaml    traffic, objectives, budget, what the learner may choose, and the starting design
  2. scenarios.yaml    the hidden load and faults
  3. references.yaml   at least two different designs that pass
  4. impostors.yaml    plausible designs, each with the scenario that must catch it
  5. brief.mdx hints.md solution.md   the situation, step-by-step hints, and the commentary
${hasHandlers ? '  6. api.ts handlers.ts workload.ts   the API, the starting handlers, and the users with their stories and checks\n' : ''}
The ${hasHandlers ? 'guide’s “Challenges with handlers” explains' : 'comments in each file explain'} more. Check the challenge as you go:

  npm run challenge -- check ${slug}
`;
}
