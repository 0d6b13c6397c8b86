import { counted } from 'lockstep/figures/parts/quantity.ts';
import { Readouts, FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Choice, Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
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
  ['after', 'after processing'],
  ['before', 'before processing'],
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
        Number: times processed · pale: processed but not committed · ✕: committed but never processed · thick
        line: the committed offset.
      </p>
      <Readouts
        values={[
          ['pending', counts.unread],
          ['processed twice', counts.twice],
          ['lost', counts.lost],
          ['idle consumers', countIdleConsumers(partitions, state)],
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
  const description = `${statuses.length - count('unread') - count('lost')} processed, ${count('twice')} of them twice, ${count('lost')} lost, committed offset ${committed}`;
  return (
    <li class={dead ? 'is-dead' : undefined}>
      <span>
        Partition {index} <b>{dead ? `consumer ${owner} ✕` : `consumer ${owner}`}</b>
      </span>
      <span class="visually-hidden">
        {dead ? 'crashed; ' : ''}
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
  if (at < crash.at)
    return `Each partition is assigned to one consumer, and the consumers work independently.${spare}`;
  if (consumers === 1)
    return 'The only consumer has crashed, so the remaining messages wait until it restarts.';
  if (at <= crash.at + crash.detectedAfter) {
    const progress =
      commit === 'after'
        ? 'It processed two messages of the batch but did not commit them.'
        : 'It committed all four messages of the batch but processed only two.';
    return `Consumer 1 crashed at ${crash.at} s, in the middle of a batch. ${progress} Its partitions will soon be reassigned, and processing will resume at the committed offset. Which messages come next?`;
  }
  const outcome =
    counts.lost > 0
      ? `${counted(counts.lost, 'message')} will never be processed, because the committed offset is already past them.`
      : counts.twice > 0
        ? `${counted(counts.twice, 'message')} ${counts.twice === 1 ? 'was' : 'were'} processed twice, and none were lost.`
        : 'Processing has not yet reached the interrupted batch.';
  return `Consumer 1’s partitions have been reassigned, and processing resumes at the committed offsets. ${outcome}`;
}
