import {
  dayMs,
  hourMs,
  longHistory,
  minuteMs,
  provokeIdCollision,
  type Exchange,
  type MediaFile,
  type Story,
  type Workload,
} from 'lockstep/lab';
import type { Api, Quality, ThirdParties } from './api.ts';

interface Video {
  id: string;
  channel: string;
  title: string;
  uploadUrl: string | null;
  created: Exchange;
  /** The `complete` requests and the transfers of its file. */
  requests: Exchange[];
  /** The requests that led to calls of the encoder. */
  causes: Set<Exchange>;
  encoded: Set<Quality>;
  /** When it must be listed. An upload that has not been accepted has no deadline. */
  dueAt: number;
  /** The first list that had it. */
  listed?: Exchange;
  /** Sends the upload again, after the video has been listed. */
  repeat?: () => Promise<void>;
}

const qualities = ['360p', '720p', '1080p'] as const;
/** The size of a rendition, as a share of the original. */
const sizes = { '360p': 0.05, '720p': 0.15, '1080p': 0.3 };
const pageSize = 10;
const month = 30 * dayMs;
const realVideos = 500_000;
/** How long `watch` may be behind `list`, as a replica can be. */
const usualLagMs = 100;
/** How long one list may be behind another, as a cached one can be. */
const usualStaleMs = 5_000;
/** The time from acceptance to listing, in the scenarios that allow more than 5 s. */
const boundsMs: Record<string, number> = { 'encoder-outage': 10_000, crashes: 10_000, 'slow-calls': 20_000 };

/** A service may read its clock at any point of `create`, so the order of overlapping requests is open. */
const isNewer = (a: Video, b: Video): boolean => a.created.sentAt > b.created.answeredAt + 1;

const workload: Workload<Api, ThirdParties> = (world) => {
  const { random, scenario, isSearch, graceMs } = world;
  const isLaunch = scenario === 'launch';
  const isSlow = scenario === 'slow-calls';
  const [initialVideos, abandoned, channelCount] =
    scenario === 'normal' ? [550, 3_500, 100] : isLaunch ? [40, 0, 4] : isSlow ? [4, 0, 4] : [60, 0, 20];
  const boundMs = isSearch ? 10_000 + graceMs : (boundsMs[scenario] ?? 5_000);
  const staleMs = usualStaleMs + graceMs;
  const lagMs = (): number => usualLagMs + (world.faults.includes('replica-lag') ? graceMs : 0);
  const videos = new Map<string, Video>();
  const channels = new Map<string, Video[]>();
  const accepted: Video[] = [];
  const originals = new Map<unknown, Video>();
  const renditions = new Map<unknown, { video: Video; quality: Quality }>();
  let burst: Promise<void> | undefined;

  const channelOf = (key: number): string => `channel${key % channelCount}`;
  /** A few channels upload far more than the others. */
  const someChannel = (): string => channelOf(Math.floor(random.float() ** 2 * channelCount));

  function fail(invariant: string, video: Video, problem: string, shown: Exchange): void {
    const causes = video.requests.filter((request) => video.causes.has(request));
    const history = video.requests.length > 0 ? [...causes, ...video.requests] : [video.created];
    world.fail(invariant, `The video “${video.title}” ${problem}.`, [...history, shown]);
  }

  /** Another upload to the channel has usually overwritten it, so they are all evidence. */
  function failVanished(video: Video, shown: Exchange): void {
    const uploads = [video, ...(channels.get(video.channel) ?? [])].flatMap(({ causes }) => [...causes]);
    const message = `The video “${video.title}” was in its channel's list, and has vanished from it.`;
    world.fail('never-lost', message, [...uploads, shown]);
  }

  const newTitle = (): string => `Clip ${isSearch ? videos.size + 1 : random.uint32().toString(36)}`;

  async function create(channel: string, title = newTitle()): Promise<Video | undefined> {
    const created = await world.call('create', { channel, title });
    if (!created.ok) return undefined;
    const { id, uploadUrl } = created.output;
    const other = videos.get(id);
    if (other || typeof id !== 'string') {
      const message = `Each video needs a string of its own as its ID, but “${title}” was given \`${id}\`.`;
      world.fail('listed-once', message, [other?.created ?? created, created]);
      return undefined;
    }
    const progress = { requests: [], causes: new Set<Exchange>(), encoded: new Set<Quality>() };
    const video: Video = { id, channel, title, uploadUrl, created, dueAt: Infinity, ...progress };
    videos.set(id, video);
    return video;
  }

  /** `repeatChance` is that of a client which misses a response, and sends everything again. */
  async function upload(channel: string, repeatChance: number): Promise<Video | undefined> {
    const video = await create(channel);
    if (!video || random.chance(0.1)) return undefined;
    const deliver = chooseFile(video);
    await Promise.all([deliver(), random.chance(repeatChance) && deliver()]);
    for (let tries = 1; tries < 4 && video.dueAt === Infinity; tries += 1) await deliver();
    if (video.dueAt === Infinity) return undefined;
    accepted.push(video);
    if (random.chance(repeatChance)) video.repeat = deliver;
    return video;
  }

  /** Returns the function that sends the file and ends the upload. */
  function chooseFile(video: Video): () => Promise<void> {
    const isClip = isLaunch || isSlow || isSearch;
    const file = world.file(isClip ? random.int(3_000, 6_000) : random.int(100_000, 300_000));
    channels.set(video.channel, [video, ...(channels.get(video.channel) ?? [])]);
    originals.set(file, video);
    return () => send(video, file);
  }

  async function send(video: Video, file: MediaFile): Promise<void> {
    const url = video.uploadUrl;
    if (url) {
      const sent = await world.upload('upload', url, file);
      video.requests.push(sent);
      if (!sent.ok) return;
    }
    const completed = await world.call('complete', { id: video.id, file: url ? null : file });
    video.requests.push(completed);
    if (completed.ok) video.dueAt = Math.min(video.dueAt, completed.answeredAt + boundMs);
  }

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

  async function list(channel: string): Promise<void> {
    const listed = await world.call('list', { channel });
    if (!listed.ok) return;
    const page: Video[] = [];
    for (const { id, title } of listed.output) {
      const video = videos.get(id);
      if (video?.channel !== channel)
        return world.fail('listed-once', `\`${id}\` is listed, but is no video of ${channel}.`, [listed]);
      const missing = qualities.find((quality) => !video.encoded.has(quality));
      const older = page.find((above) => isNewer(video, above));
      if (missing) fail('playable', video, `was listed before it had been encoded in ${missing}`, listed);
      if (title !== video.title) fail('listed-once', video, `is listed with the title “${title}”`, listed);
      if (page.includes(video)) fail('listed-once', video, 'is listed twice', listed);
      else if (older) fail('listed-once', video, `is listed below the older “${older.title}”`, listed);
      page.push(video);
    }
    if (page.length > pageSize)
      world.fail('listed-once', `A list has ${page.length} videos; the limit is ${pageSize}.`, [listed]);
    const last = page[pageSize - 1];
    const absent = (channels.get(channel) ?? []).filter(
      (video) => (!last || isNewer(video, last)) && !page.includes(video),
    );
    const gone = absent.find((video) => video.listed && video.listed.answeredAt + staleMs < listed.sentAt);
    const lost = absent.find((video) => video.dueAt < listed.sentAt);
    if (gone) failVanished(gone, listed);
    else if (lost)
      fail('never-lost', lost, `is missing from its channel's list ${ageOf(lost, listed)}`, listed);
    const fresh = page.filter((video) => !video.listed);
    for (const video of fresh) video.listed = listed;
    // A video is played as soon as it appears. The initial ones are played by viewers and in the audit.
    const recent = fresh.filter(({ dueAt }) => dueAt > listed.sentAt);
    await Promise.all(recent.map((video) => watch(video, qualities)));
  }

  function ageOf({ dueAt }: Video, { sentAt }: Exchange): string {
    const ms = sentAt - dueAt + boundMs;
    const age = ms < 2 * dayMs ? `${(ms / 1_000).toFixed(1)} s` : `${Math.round(ms / dayMs)} days`;
    return `${age} after its upload was accepted`;
  }

  async function watch(video: Video, wanted: readonly Quality[]): Promise<void> {
    const { listed } = video;
    const opened = await world.call('watch', { id: video.id });
    if (!opened.ok) return;
    if (!opened.output) {
      if (listed && opened.sentAt <= listed.answeredAt + lagMs())
        return world.sleep(lagMs() + 1).then(() => watch(video, wanted));
      if (listed) fail('playable', video, 'has been listed, but `watch` returned null for it', opened);
      else if (opened.sentAt > video.dueAt)
        fail('never-lost', video, `cannot be watched ${ageOf(video, opened)}`, opened);
      return;
    }
    const { title, urls } = opened.output;
    if (title !== video.title) fail('playable', video, `is shown with the title “${title}”`, opened);
    await Promise.all(wanted.map((quality) => play(video, quality, urls[quality])));
  }

  async function play(video: Video, quality: Quality, url: string): Promise<void> {
    const played = await world.download('download', url);
    const found = renditions.get(played.output);
    if (!played.ok || (found?.video === video && found.quality === quality)) return;
    const other = played.output === undefined ? 'no object' : 'something that the encoder did not make';
    const what = found ? `the ${found.quality} rendition of “${found.video.title}”` : other;
    fail('playable', video, `cannot be played in ${quality}: its URL leads to ${what}`, played);
  }

  /** Creates a video, and returns the function that uploads it. Only the faults of a story make a client give up. */
  async function prepare(channel = 'maths', title?: string): Promise<() => Promise<void>> {
    const video = await create(channel, title);
    if (!video) return () => Promise.resolve();
    accepted.push(video);
    return chooseFile(video);
  }

  async function uploadOnce(channel?: string, title?: string): Promise<void> {
    const deliver = await prepare(channel, title);
    await deliver();
  }

  async function lookAfter(ms: number): Promise<void> {
    await world.sleep(ms);
    await list('maths');
    const video = accepted.at(-1);
    if (video) await watch(video, qualities);
  }

  const stories: Record<string, Story> = {
    'An uploader watches the progress': {
      async play() {
        await world.race(uploadOnce);
        for (const ms of [0, 900, 600]) await lookAfter(ms);
      },
    },
    'Two uploads finish together': {
      async play() {
        await list('maths');
        const first = await prepare();
        const second = await prepare();
        await world.race(() => Promise.all([first(), world.sleep(300).then(second)]));
      },
    },
    'An upload is sent twice at once': {
      async play() {
        const deliver = await prepare();
        await world.race(deliver, deliver);
        await lookAfter(1_500);
      },
    },
    'An upload is sent again after it is listed': {
      async play() {
        const deliver = await prepare();
        await deliver();
        await lookAfter(boundMs);
        await world.sleep(staleMs);
        await world.race(deliver);
        await lookAfter(100);
      },
    },
    'A video is published while its list is read': {
      setup: uploadOnce,
      async play() {
        const deliver = await prepare();
        await deliver();
        await world.sleep(500);
        await world.race(() => Promise.all([lookAfter(0), lookAfter(600)]));
      },
    },
    'Uploads with one title start in the same moment': {
      async play() {
        const names = ['maths', 'maths', 'maths', 'maths', 'maths', 'maths', 'maths2', 'Maths'];
        await Promise.all(names.map((channel) => uploadOnce(channel, 'Lesson 1')));
      },
    },
    'A slow upload finishes after newer ones': {
      async setup() {
        const oldest = await prepare();
        await world.sleep(1_000);
        const ready: (() => Promise<void>)[] = [];
        for (let count = 0; count < pageSize + 1; count += 1) {
          ready.push(await prepare());
          await world.sleep(1_000);
        }
        for (const deliver of ready.toReversed()) await deliver();
        await world.skip(5 * minuteMs);
        await oldest();
        await world.skip(hourMs);
        await ready[3]?.();
      },
    },
    'A channel has a long history, and many abandoned uploads': {
      async setup() {
        for (let count = 0; count < 110; count += 1) {
          await uploadOnce();
          await world.sleep(5);
        }
        await world.skip(24 * month);
        for (let count = 0; count < longHistory; count += 1) await create('maths');
      },
      play: () => lookAfter(0).then(() => uploadOnce()),
    },
    'Workers get batches of repeated and new uploads': {
      async play() {
        const repeat = await prepare();
        await repeat();
        await world.sleep(boundMs);
        await world.withBusyWorkers(1_000, async () => {
          for (const deliver of [repeat, uploadOnce, uploadOnce, repeat, repeat, uploadOnce]) await deliver();
        });
      },
    },
    'One of 500,000 videos draws an ID that is taken': {
      setup: () => provokeIdCollision(world, realVideos, async () => (await create('maths'))?.id),
    },
  };

  return {
    stories,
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
