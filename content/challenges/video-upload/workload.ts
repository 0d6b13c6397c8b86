import { dayMs, type Workload } from 'lockstep/lab';
import type { Api, ThirdParties } from './api.ts';
import { createModel, qualities } from './workload/model.ts';
import { createStories } from './workload/stories.ts';
import { createUploaders } from './workload/uploaders.ts';
import { createViewers } from './workload/viewers.ts';

/** The size of a rendition, as a share of the original. */
const sizes = { '360p': 0.05, '720p': 0.15, '1080p': 0.3 };
const month = 30 * dayMs;

const workload: Workload<Api, ThirdParties> = (world) => {
  const { random, scenario, isSearch } = world;
  const isLaunch = scenario === 'launch';
  const isSlow = scenario === 'slow-calls';
  const [initialVideos, abandoned, channelCount] =
    scenario === 'normal' ? [550, 3_500, 100] : isLaunch ? [40, 0, 4] : isSlow ? [4, 0, 4] : [60, 0, 20];
  const model = createModel(world);
  const { boundMs, lagMs, channels, accepted, originals, renditions } = model;
  const { create, upload } = createUploaders(world, model);
  const { list, watch } = createViewers(world, model);
  let burst: Promise<void> | undefined;

  const channelOf = (key: number): string => `channel${key % channelCount}`;
  /** A few channels upload far more than the others. */
  const someChannel = (): string => channelOf(Math.floor(random.float() ** 2 * channelCount));

  /** The uploader opens the video at once, and then reloads the channel until it is there. */
  async function uploadAndWait(channel: string): Promise<void> {
    const video = await upload(channel, isLaunch ? 0.35 : 0);
    if (!video) return;
    await watch(video, qualities);
    while (!video.listed && world.now() <= video.dueAt) {
      await world.sleep(Math.min(random.int(100, 400), video.dueAt + 1 - world.now()));
      await list(channel);
    }
    await video.repeat?.();
    await world.sleep(2 * lagMs());
    await watch(video, [random.pick(qualities)]);
  }

  /** Four uploads at once to each channel in turn. Nothing follows them that could repair a damaged list. */
  async function uploadBurst(): Promise<void> {
    const groups = Array.from({ length: 40 }, (_, i) => Math.floor(i / 4));
    await Promise.all(
      groups.map((group) => world.sleep(group * 400).then(() => upload(channelOf(group), 0))),
    );
  }

  return {
    stories: createStories(world, model),
    anyOrder: true,
    async setup() {
      for (let i = 0; i < abandoned; i += 1) await create(someChannel());
      await world.sleep(month);
      for (let i = 0; i < initialVideos; i += 1) await upload(someChannel(), 0);
    },
    arrivals: {
      async create() {
        if (isSlow) return;
        const channel = someChannel();
        await Promise.all(Array.from({ length: isLaunch ? 3 : 1 }, () => uploadAndWait(channel)));
      },
      list: (key) => Promise.all([list(channelOf(key)), isSlow && (burst ??= uploadBurst())]),
      async watch(key) {
        const video = accepted[key % accepted.length];
        if (video) await watch(video, [random.pick(qualities)]);
      },
    },
    thirdParties: {
      encoder: {
        encode: {
          size: (input) => Math.max(1, qualities.indexOf(input?.quality) + 1),
          run(input, cause) {
            const video = originals.get(input?.file);
            const isUploaded = world.isManual ? input?.file?.kb > 0 : video !== undefined;
            if (!isUploaded || !qualities.includes(input.quality))
              throw new TypeError('`encode` needs an uploaded `file`, and 360p, 720p or 1080p as `quality`');
            const rendition = world.file(Math.round(input.file.kb * sizes[input.quality]));
            if (!video) return rendition;
            renditions.set(rendition, { video, quality: input.quality });
            video.encoded.add(input.quality);
            for (const request of cause) video.causes.add(request);
            return rendition;
          },
        },
      },
    },
    // A scheduled job that keeps up with ten uploads a second has time for all the initial ones.
    settleMs: isSearch ? boundMs : Math.max(boundMs + 1_500, initialVideos * 100),
    async audit() {
      for (const channel of channels.keys()) await list(channel);
      for (const video of new Set([...accepted.slice(0, 10), ...accepted.slice(-70)]))
        await watch(video, qualities);
    },
  };
};

export default workload;
