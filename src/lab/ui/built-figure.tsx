import { siteAddress } from '../../domain/address.ts';
import { LabFigure } from './lab-figure.tsx';
import type { OwnKata } from '../model/own-kata.ts';
import type { LabProps } from './use-lab.ts';
import { usePassedKatas } from './use-learner-katas.ts';
import { rolesOf } from './ownership.ts';

interface BuiltFigureProps extends LabProps {
  /** The kata that is the design's own service. */
  program: OwnKata;
  /** Of the course: `katas` and the program. */
  all: readonly OwnKata[];
}

/** A design with all passed katas in place, and a list of who built what. */
export function BuiltFigure({ program, all, ...props }: BuiltFigureProps) {
  const passed = new Set(usePassedKatas(all)?.map(({ slug }) => slug));
  const [step] = props.stages;
  const roles = step ? rolesOf(step, props.katas, program) : [];
  const built = roles.flatMap(({ kata }) => (kata ? [passed.has(kata.slug)] : []));
  const yours = built.filter(Boolean).length;
  return (
    <>
      <LabFigure {...props} allOwn />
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
            {roles.map((role, index) => {
              const { part, description: does, kata } = role;
              const isYours = kata !== undefined && passed.has(kata.slug);
              return (
                <tr key={`${part} ${does}`}>
                  {part !== roles[index - 1]?.part && (
                    <th scope="rowgroup" rowSpan={roles.filter((other) => other.part === part).length}>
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
