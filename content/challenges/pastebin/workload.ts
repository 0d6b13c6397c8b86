import type { Workload } from 'lockstep/lab';
import type { Api } from './api.ts';
import { createStories, settleMs } from './workload/stories.ts';
import { createVisitors, largeText, month, type Paste } from './workload/visitors.ts';

const workload: Workload<Api> = (world) => {
  const { random } = world;
  const visitors = createVisitors(world);
  const { pastes, create, view, viewExpired, viewUnknown, checkIds } = visitors;
  const words = world.isSearch ? 0 : 20_000;
  const filler = Array.from({ length: words }, () => random.uint32().toString(36)).join(' ');

  function newText(): string {
    // People often paste the same thing, with different expiry times.
    if (pastes.length > 0 && random.chance(0.03))
      return (pastes.at(-random.int(1, Math.min(5, pastes.length))) as Paste).text;
    const start = random.int(0, 100_000);
    const text = `${random.uint32()} ${filler.slice(start, start + random.int(1_000, 19_000))}`;
    return world.scenario === 'large-pastes' && random.chance(0.02) ? largeText(text) : text;
  }

  return {
    stories: createStories(world, visitors),
    anyOrder: true,
    settleMs,
    async setup() {
      const count = world.scenario === 'normal' ? 1_500 : 200;
      for (let i = 0; i < count; i += 1) await create(month, newText());
    },
    arrivals: {
      async create() {
        const isBrief = random.chance(0.3);
        const paste = await create(isBrief ? random.int(300, 1_500) : month, newText());
        if (!paste) return;
        // The author opens the link at once.
        await view(paste);
        if (isBrief) await viewExpired(paste);
      },
      async view(key) {
        if (random.chance(0.99)) await view(pastes[key % pastes.length]);
        else await viewUnknown(`no${random.uint32().toString(36)}`);
      },
    },
    async audit() {
      if (!world.isSearch) checkIds();
      for (const paste of pastes.slice(-500)) await view(paste);
      if (!world.isSearch) return;
      // A clean-up with a grace period must not take a text that is still in use.
      await world.skip(month / 2);
      for (const paste of pastes.slice(-5)) await view(paste);
    },
  };
};

export default workload;
