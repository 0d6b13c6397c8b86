import { BarTable } from '../../../src/figures/parts/bar-table.tsx';
import { duration } from '../../../src/figures/parts/quantity.ts';
import { FigureSummary } from '../../../src/figures/parts/readouts.tsx';
import { useWidget, type Start } from '../../../src/figures/parts/use-widget.ts';
import { Choice, Knob, Knobs, WidgetFrame } from '../../../src/figures/parts/widget.tsx';
import { knobs, exposuresByCredential, type Credential, type State, type Exposure } from './model.ts';

const formatMinutes = (minutes: number) => duration(minutes * 60, 3);
const refreshOptions = [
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
export function StolenTokens(props: Start<typeof knobs>) {
  const widget = useWidget('stolen-tokens', knobs, props);
  const { state, bind, set } = widget;
  const exposures = exposuresByCredential(state);
  const longest = Math.max(...names.map(([id]) => exposures[id].minutes));
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={bind('noticed')} label="Owner logs out everywhere after" print={formatMinutes} />
        <Knob of={bind('access')} label="Access tokens are valid for" print={formatMinutes} />
      </Knobs>
      <Choice
        label="Refresh tokens work"
        options={refreshOptions}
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
          cells: [formatMinutes(exposures[id].minutes), exposures[id].end],
          bars: [{ share: exposures[id].minutes / longest, hue: 'other' }],
        }))}
      />
      <FigureSummary>{summarise(state, exposures)}</FigureSummary>
    </WidgetFrame>
  );
}

function summarise(
  { noticed, check }: State,
  { session, access, refresh }: Record<Credential, Exposure>,
): string {
  const late = refresh.minutes - noticed;
  const after =
    late > 0
      ? `With the refresh token, the thief is still in ${formatMinutes(late)} after the owner has logged out everywhere`
      : refresh.end === 'reuse noticed'
        ? `The refresh token was used twice, and that gave the thief away after ${formatMinutes(refresh.minutes)} at the latest`
        : 'Logging out everywhere ends it at once';
  const cost =
    check === 'list'
      ? 'Every request needs a look at the list'
      : `No server asks anybody about an access token, and so nobody can end it before ${formatMinutes(access.minutes)} are over`;
  return `${after}. ${cost}. The session ends ${session.end === 'revoked' ? 'when it is deleted from the store' : 'by itself'}.`;
}
