/** A computer that differs from a developer's. Each differs in several ways, because a run takes minutes. */
export interface Platform {
  name: string;
  os: 'linux' | 'win32';
  /** The exact version. */
  node: string;
  locale: string;
  timeZone: string;
}

export const platforms: Platform[] = [
  { name: 'windows', os: 'win32', node: '26.15.0', locale: 'en-US', timeZone: 'Europe/Berlin' },
  { name: 'oldest-node', os: 'linux', node: '26.0.0', locale: 'de-DE', timeZone: 'America/Los_Angeles' },
  // UTC+14
  { name: 'newest-node', os: 'linux', node: '26.15.1', locale: 'sv-SE', timeZone: 'Pacific/Kiritimati' },
];
