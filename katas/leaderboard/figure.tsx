import { useState } from 'preact/hooks';
import type { Source } from 'lockstep/figures/live/source.ts';
import { useScene } from 'lockstep/figures/live/use-scene.ts';
import { Waiting } from 'lockstep/figures/live/waiting.tsx';
import { BarTable, type BarRow } from 'lockstep/figures/parts/bar-table.tsx';
import { Controls } from 'lockstep/figures/parts/button.tsx';
import { Select, Slider } from 'lockstep/figures/parts/fields.tsx';
import { FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { mistakesIn, shardOf, TOP, updates, type Trace, type Input } from './figure/model.ts';

export const caption =
  'The top four players and their ranks. Step through the updates: is each player listed once, and do tied players share a rank?';

const layouts = [
  { id: 'board', title: 'One board' },
  { id: 'shards', title: 'Three shards' },
];

/** The top of a leaderboard after each of a series of updates. */
export function Figure({ source, ...start }: Partial<Input> & { source: Source<Input, Trace> }) {
  const [input, setInput] = useState<Input>({ count: 7, sharded: false, ...start });
  const scene = useScene(source, input);
  return (
    <div class="figure-body">
      <Controls>
        <Select
          label="Stored on"
          options={layouts}
          value={input.sharded ? 'shards' : 'board'}
          onChange={(id) => setInput({ ...input, sharded: id === 'shards' })}
        />
        <Slider
          label="Updates"
          min={1}
          max={updates.length}
          value={input.count}
          onChange={(count) => setInput({ ...input, count })}
        />
      </Controls>
      {scene.trace ? <Board trace={scene.trace} /> : <Waiting scene={scene} />}
    </div>
  );
}

function Board({ trace: { input, rows, broken } }: { trace: Trace }) {
  // An empty list from code that threw is not a wrong list.
  const mistakes = broken !== undefined && rows.length === 0 ? [] : mistakesIn(input, rows);
  const mistake = mistakes.find((each) => each !== undefined);
  const bars = rows.map(({ player, score, rank }, index): BarRow => {
    const isWrong = mistakes[index] !== undefined;
    return {
      name: isWrong ? `${player} × wrong` : player,
      cells: [...(input.sharded ? [shardOf[player] ?? '?'] : []), String(score), String(rank || '–')],
      bars: [{ share: score / 100, hue: isWrong ? 'other' : 'own', look: isWrong ? 'hatched' : 'full' }],
    };
  });
  const latest = [...new Map(updates.slice(0, input.count))].map(([player, score]) => `${player} ${score}`);
  return (
    <>
      {rows.length > 0 && (
        <BarTable
          caption={`The top ${TOP} players`}
          heads={['Player', ...(input.sharded ? ['Shard'] : []), 'Points', 'Rank']}
          rows={bars}
        />
      )}
      <FigureSummary>
        The last update set {updates[input.count - 1]?.join(' to ')}. All scores: {latest.join(', ')}.
        {mistake !== undefined && <strong> {mistake}</strong>}
        {broken !== undefined && <strong> The code threw: {broken}</strong>}
      </FigureSummary>
    </>
  );
}
