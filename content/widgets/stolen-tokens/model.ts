import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { choiceKnob, numberKnob } from 'lockstep/figures/parts/knobs.ts';

/**
 * The absolute lifetime of a session, and the lifetime of a refresh token that is not renewed, in minutes.
 */
export const sessionLifetime = 12 * 60;
export const refreshLifetime = 30 * 24 * 60;

export const knobs = {
  /** Minutes until the owner notices and logs out everywhere. */
  noticed: numberKnob(120, [1, 5, 10, 15, 30, 60, 120, 240, 480, 1440, 4320, 10_080, 43_200]),
  /** The lifetime of an access token, in minutes. */
  access: numberKnob(60, [1, 5, 10, 15, 30, 60, 120, 480, 1440]),
  /** Whether a refresh token is reusable, or is rotated on each use. */
  refresh: choiceKnob('again', ['again', 'once']),
  /** Whether servers check only the signature, or also a revocation list. */
  check: choiceKnob('signature', ['signature', 'list']),
};
export type State = StateOf<typeof knobs>;

export type Credential = 'session' | 'access' | 'refresh';

export interface Exposure {
  /**
   * Minutes of access for the attacker in the worst case, where the credential is stolen just as it is
   * issued.
   */
  minutes: number;
  end: 'revoked' | 'expired' | 'reuse detected';
}

/** How long each stolen credential remains usable. */
export function exposuresByCredential({
  noticed,
  access,
  refresh,
  check,
}: State): Record<Credential, Exposure> {
  const revocable = (lifetime: number): Exposure =>
    noticed <= lifetime ? { minutes: noticed, end: 'revoked' } : { minutes: lifetime, end: 'expired' };
  // When its access token expires, the owner's client presents the same refresh token, which reveals the
  // reuse.
  const reused = refresh === 'once' && access < Math.min(noticed, refreshLifetime);
  const last: Exposure = reused ? { minutes: access, end: 'reuse detected' } : revocable(refreshLifetime);
  // The last access token outlives the refresh token, unless it is on the revocation list.
  const extraMinutes = check === 'list' && last.end !== 'expired' ? 0 : access;
  return {
    session: revocable(sessionLifetime),
    access: check === 'list' ? revocable(access) : { minutes: access, end: 'expired' },
    refresh: { ...last, minutes: last.minutes + extraMinutes },
  };
}
