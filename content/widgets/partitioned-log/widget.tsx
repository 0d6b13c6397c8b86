import { counted } from '../../../src/figures/parts/quantity.ts';
import { Readouts, FigureSummary } from '../../../src/figures/parts/readouts.tsx';
import { useWidget, type Start } from '../../../src/figures/parts/use-widget.ts';
import { Choice, Knob, Knobs, WidgetFrame } from '../../../src/figures/parts/widget.tsx';
import {
  crash,
  messageStatus,
  isDead,
  knobs,
  partitionCount,
  simulateGroup,
  countByStatus,
} from './model.ts';
import type { MessageStatus, Partition, State } from './model.ts';
import './widget.css';

const commits = [
  ['after', 'after the work'],
  ['before', 'before the work'],
] as const;

/**
 * A consumer group on a partitioned log. One consumer crashes, and messages are either duplicated or lost.
 */
export function PartitionedLog(props: Start<typeof knobs>) {
  const widget = useWidget('partitioned-log', knobs, props);
  const { state, bind, set } = widget;
  const partitions = simulateGroup(state);
  const counts = countByStatus(partitions, state.at);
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
          <PartitionRow key={index} partition={partition} index={index} at={state.at} />
        ))}
      </ol>
      <p class="figure-key">
        Number: how often a message was read · pale: read, but not committed · ✕: committed and never read ·
        thick line: the committed offset.
      </p>
      <Readouts
        values={[
          ['not read yet', counts.unread],
          ['read twice', counts.twice],
          ['never read', counts.lost],
          ['consumers without work', countIdleConsumers(partitions, state)],
        ]}
      />
      <FigureSummary>{summarise(counts, state)}</FigureSummary>
    </WidgetFrame>
  );
}

const statusSymbols: Record<MessageStatus, string> = {
  unread: '',
  once: '1',
  open: '1',
  twice: '2',
  lost: '✕',
};

function PartitionRow({ partition, index, at }: { partition: Partition; index: number; at: number }) {
  const { owner, committed, reads } = partition;
  const dead = isDead(owner, at);
  const statuses = reads.map((_, offset) => messageStatus(partition, offset, at));
  const count = (status: MessageStatus) => statuses.filter((one) => one === status).length;
  const description = `${statuses.length - count('unread') - count('lost')} read, ${count('twice')} of them twice, ${count('lost')} never read, committed offset ${committed}`;
  return (
    <li class={dead ? 'is-dead' : undefined}>
      <span>
        Partition {index} <b>{dead ? `consumer ${owner} ✕` : `consumer ${owner}`}</b>
      </span>
      <span class="visually-hidden">
        {dead ? 'dead; ' : ''}
        {description}
      </span>
      <span class="log-messages" aria-hidden="true">
        {statuses.map((status, offset) => (
          <i key={offset} class={`is-${status} ${offset === committed ? 'is-next' : ''}`}>
            {statusSymbols[status]}
          </i>
        ))}
        <i class={`log-end ${committed === reads.length ? 'is-next' : ''}`} />
      </span>
    </li>
  );
}

/** Counts the live consumers that have no partition. */
function countIdleConsumers(partitions: readonly Partition[], { consumers, at }: State): number {
  const living = Array.from({ length: consumers }, (_, index) => index + 1).filter((one) => !isDead(one, at));
  return living.filter((one) => partitions.every(({ owner }) => owner !== one)).length;
}

function summarise(counts: Record<MessageStatus, number>, { consumers, commit, at }: State): string {
  const spare =
    consumers > partitionCount
      ? ` There are ${partitionCount} partitions, so more consumers do not help.`
      : '';
  if (at < crash.at) return `Each partition has one reader, and each reader goes its own way.${spare}`;
  if (consumers === 1)
    return 'The only consumer is dead, and the rest of the log waits until it is started again.';
  if (at <= crash.at + crash.detectedAfter) {
    const progress =
      commit === 'after'
        ? 'Two messages of its batch are read but not committed.'
        : 'Its batch of four is committed, but only two of them are read.';
    return `Consumer 1 died at ${crash.at} s, in the middle of a batch. ${progress} Soon another consumer gets its partitions and begins at the committed offset. What will it read?`;
  }
  const outcome =
    counts.lost > 0
      ? `${counted(counts.lost, 'message')} will never be read, because the group believes that they were.`
      : counts.twice > 0
        ? `${counted(counts.twice, 'message')} ${counts.twice === 1 ? 'was' : 'were'} read a second time, and none is lost.`
        : 'They have not yet come to the messages in question.';
  return `Others have taken over the partitions of consumer 1, from the committed offset on. ${outcome}`;
}
