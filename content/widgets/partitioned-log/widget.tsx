import { counted } from '../../../src/figures/parts/quantity.ts';
import { Readouts, Said } from '../../../src/figures/parts/readouts.tsx';
import { useWidget, type Start } from '../../../src/figures/parts/use-widget.ts';
import { Choice, Knob, Knobs, WidgetFrame } from '../../../src/figures/parts/widget.tsx';
import { death, fateOf, isDead, knobs, partitionCount, playGroup, tally } from './model.ts';
import type { Fate, Partition, State } from './model.ts';
import './widget.css';

const commits = [
  ['after', 'after the work'],
  ['before', 'before the work'],
] as const;

/**
 * A consumer group on a partitioned log. One consumer crashes, and messages are either duplicated or lost.
 */
export function PartitionedLog(start: Start<typeof knobs>) {
  const widget = useWidget('partitioned-log', knobs, start);
  const { state, bind, set } = widget;
  const partitions = playGroup(state);
  const sum = tally(partitions, state.at);
  return (
    <WidgetFrame of={widget}>
      <Choice
        label="Offsets are committed"
        options={commits}
        value={state.commit}
        onChange={(commit) => set({ commit })}
      />
      <Knobs>
        <Knob of={bind('consumers')} label="Consumers" />
        <Knob of={bind('at')} label="Time" print={(seconds) => `${seconds} s`} />
      </Knobs>
      <ol class="log-partitions">
        {partitions.map((partition, index) => (
          <Row key={index} partition={partition} index={index} at={state.at} />
        ))}
      </ol>
      <p class="figure-key">
        Number: how often a message was read · pale: read, but not committed · ✕: committed and never read ·
        thick line: the committed offset.
      </p>
      <Readouts
        values={[
          ['not read yet', sum.unread],
          ['read twice', sum.twice],
          ['never read', sum.lost],
          ['consumers without work', idle(partitions, state)],
        ]}
      />
      <Said>{sentence(sum, state)}</Said>
    </WidgetFrame>
  );
}

const marks: Record<Fate, string> = { unread: '', once: '1', open: '1', twice: '2', lost: '✕' };

function Row({ partition, index, at }: { partition: Partition; index: number; at: number }) {
  const { owner, committed, reads } = partition;
  const dead = isDead(owner, at);
  const fates = reads.map((_, offset) => fateOf(partition, offset, at));
  const count = (fate: Fate) => fates.filter((one) => one === fate).length;
  const told = `${fates.length - count('unread') - count('lost')} read, ${count('twice')} of them twice, ${count('lost')} never read, committed offset ${committed}`;
  return (
    <li class={dead ? 'is-dead' : undefined}>
      <span>
        Partition {index} <b>{dead ? `consumer ${owner} ✕` : `consumer ${owner}`}</b>
      </span>
      <span class="visually-hidden">
        {dead ? 'dead; ' : ''}
        {told}
      </span>
      <span class="log-messages" aria-hidden="true">
        {fates.map((fate, offset) => (
          <i key={offset} class={`is-${fate} ${offset === committed ? 'is-next' : ''}`}>
            {marks[fate]}
          </i>
        ))}
        <i class={`log-end ${committed === reads.length ? 'is-next' : ''}`} />
      </span>
    </li>
  );
}

/** Counts the live consumers that have no partition. */
function idle(partitions: readonly Partition[], { consumers, at }: State): number {
  const living = Array.from({ length: consumers }, (_, index) => index + 1).filter((one) => !isDead(one, at));
  return living.filter((one) => partitions.every(({ owner }) => owner !== one)).length;
}

function sentence(sum: Record<Fate, number>, { consumers, commit, at }: State): string {
  const spare =
    consumers > partitionCount
      ? ` There are ${partitionCount} partitions, so more consumers do not help.`
      : '';
  if (at < death.at) return `Each partition has one reader, and each reader goes its own way.${spare}`;
  if (consumers === 1)
    return 'The only consumer is dead, and the rest of the log waits until it is started again.';
  if (at <= death.at + death.noticedAfter) {
    const begun =
      commit === 'after'
        ? 'Two messages of its batch are read but not committed.'
        : 'Its batch of four is committed, but only two of them are read.';
    return `Consumer 1 died at ${death.at} s, in the middle of a batch. ${begun} Soon another consumer gets its partitions and begins at the committed offset. What will it read?`;
  }
  const outcome =
    sum.lost > 0
      ? `${counted(sum.lost, 'message')} will never be read, because the group believes that they were.`
      : sum.twice > 0
        ? `${counted(sum.twice, 'message')} ${sum.twice === 1 ? 'was' : 'were'} read a second time, and none is lost.`
        : 'They have not yet come to the messages in question.';
  return `Others have taken over the partitions of consumer 1, from the committed offset on. ${outcome}`;
}
