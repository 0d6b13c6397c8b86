import { BarTable } from '../../../src/figures/parts/bar-table.tsx';
import { duration } from '../../../src/figures/parts/quantity.ts';
import { Said } from '../../../src/figures/parts/readouts.tsx';
import { useWidget, type Start } from '../../../src/figures/parts/use-widget.ts';
import { Choice, Knob, Knobs, WidgetFrame } from '../../../src/figures/parts/widget.tsx';
import { knobs, staysOf, type Credential, type State, type Stay } from './model.ts';

const told = (minutes: number) => duration(minutes * 60, 3);
const renewals = [
  ['again', 'again and again'],
  ['once', 'once, for a new one'],
] as const;
const checks = [
  ['signature', 'the signature'],
  ['list', 'also a list of revoked ones'],
] as const;
const names: readonly (readonly [Credential, string])[] = [
  ['session', 'Session cookie'],
  ['access', 'Access token'],
  ['refresh', 'Refresh token'],
];

/** A credential is stolen right after login: how long the attacker has access, and what ends it. */
export function StolenTokens(start: Start<typeof knobs>) {
  const widget = useWidget('stolen-tokens', knobs, start);
  const { state, bind, set } = widget;
  const stays = staysOf(state);
  const longest = Math.max(...names.map(([id]) => stays[id].minutes));
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={bind('noticed')} label="Owner logs out everywhere after" print={told} />
        <Knob of={bind('access')} label="Access tokens are valid for" print={told} />
      </Knobs>
      <Choice
        label="Refresh tokens work"
        options={renewals}
        value={state.refresh}
        onChange={(refresh) => set({ refresh })}
      />
      <Choice
        label="Servers check"
        options={checks}
        value={state.check}
        onChange={(check) => set({ check })}
      />
      <BarTable
        caption="For how long a thief gets in with each of them"
        heads={['Stolen', 'of use for', 'until']}
        rows={names.map(([id, name]) => ({
          name,
          cells: [told(stays[id].minutes), stays[id].end],
          bars: [{ share: stays[id].minutes / longest, hue: 'other' }],
        }))}
      />
      <Said>{sentence(state, stays)}</Said>
    </WidgetFrame>
  );
}

function sentence({ noticed, check }: State, { session, access, refresh }: Record<Credential, Stay>): string {
  const late = refresh.minutes - noticed;
  const after =
    late > 0
      ? `With the refresh token, the thief is still in ${told(late)} after the owner has logged out everywhere`
      : refresh.end === 'reuse noticed'
        ? `The refresh token was used twice, and that gave the thief away after ${told(refresh.minutes)} at the latest`
        : 'Logging out everywhere ends it at once';
  const cost =
    check === 'list'
      ? 'Every request needs a look at the list'
      : `No server asks anybody about an access token, and so nobody can end it before ${told(access.minutes)} are over`;
  return `${after}. ${cost}. The session ends ${session.end === 'revoked' ? 'when it is deleted from the store' : 'by itself'}.`;
}
