import { siteAddress } from '../../domain/address.ts';
import { LabFigure } from './lab-figure.tsx';
import type { OwnKata } from '../model/own-kata.ts';
import type { LabSetting } from './use-lab.ts';
import { usePassed } from './use-own.ts';
import { piecesOf } from './ownership.ts';

interface BuiltFigureProps extends LabSetting {
  /** The kata that is the design's own service. */
  program: OwnKata;
  /** Of the course: `katas` and the program. */
  all: readonly OwnKata[];
}

/** A design with all passed katas in place, and a list of who built what. */
export function BuiltFigure({ program, all, ...setting }: BuiltFigureProps) {
  const passed = new Set(usePassed(all)?.map(({ slug }) => slug));
  const [stage] = setting.stages;
  const pieces = stage ? piecesOf(stage, setting.katas, program) : [];
  const built = pieces.flatMap(({ kata }) => (kata ? [passed.has(kata.slug)] : []));
  const yours = built.filter(Boolean).length;
  return (
    <>
      <LabFigure {...setting} allOwn />
      <section class="lab-pieces">
        <h2>Who built what</h2>
        <p>
          <span class="lab-built" aria-hidden="true">
            {built.map((_, index) => (
              <i key={index} class={index < yours ? 'is-yours' : undefined} />
            ))}
          </span>
          {yours === 0
            ? 'So far all of it is ours.'
            : `You have built ${String(yours)} of the ${String(built.length)} pieces that have a kata.`}
        </p>
        <table>
          <thead>
            <tr>
              <th scope="col">Part</th>
              <th scope="col">Piece</th>
              <th scope="col">Built by</th>
            </tr>
          </thead>
          <tbody>
            {pieces.map((piece, index) => {
              const { part, does, kata } = piece;
              const isYours = kata !== undefined && passed.has(kata.slug);
              return (
                <tr key={`${part} ${does}`}>
                  {part !== pieces[index - 1]?.part && (
                    <th scope="rowgroup" rowSpan={pieces.filter((other) => other.part === part).length}>
                      {part}
                    </th>
                  )}
                  <td>{does}</td>
                  <td>
                    {isYours ? <strong>you</strong> : 'us'}
                    {kata && (
                      <>
                        {isYours ? ', in ' : '; build it in '}
                        <a href={siteAddress(`/katas/${kata.slug}/`)}>{kata.title}</a>
                      </>
                    )}
                  </td>
                </tr>
              );
            })}
          </tbody>
        </table>
      </section>
    </>
  );
}
