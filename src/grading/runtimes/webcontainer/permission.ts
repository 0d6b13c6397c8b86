import type { RuntimePreference } from '../choose.ts';

/** The site's key for WebContainers, given to the build as `PUBLIC_WEBCONTAINER_KEY`. */
export const apiKey = import.meta.env['PUBLIC_WEBCONTAINER_KEY'] as string | undefined;

const isLoopback = (hostname: string): boolean => /^(.+\.)?localhost$|^127\.|^\[::1\]$/.test(hostname);

/**
 * Whether a page may ask the WebContainers' host for one: they are free to try on one's own machine, and answer other
 * sites only with a key. Without it, nobody calls them.
 */
export const mayBoot = (hostname: string = location.hostname, key: string | undefined = apiKey): boolean =>
  isLoopback(hostname) || Boolean(key);

type Device = Pick<Navigator, 'userAgent' | 'maxTouchPoints'>;

/** iPadOS presents itself as a Mac, but no Mac has a touch screen. */
const isIos = ({ userAgent, maxTouchPoints }: Device): boolean =>
  /iPhone|iPad|iPod/.test(userAgent) || (userAgent.includes('Macintosh') && maxTouchPoints > 1);

/** Whether a WebContainer boots when work begins. On iOS and iPadOS its memory use can crash the tab: there it has to be chosen. */
export const shouldBoot = (preference: RuntimePreference, device: Device = navigator): boolean =>
  preference === 'webcontainer' || (preference === 'auto' && !isIos(device));
