import { existsSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { chromium } from '@playwright/test';

/** Playwright's launch options. Without a path, it starts its own browser. */
export interface BrowserLaunchOptions {
  executablePath?: string;
  args: string[];
  env?: Record<string, string>;
}

/** This list replaces Playwright's own, which also turns off storage partitioning; learners' browsers have that on. */
const disabledFeatures = [
  // From Playwright's list: those that work around its limitations or keep the browser off the network.
  'AvoidUnnecessaryBeforeUnloadCheckSync,DestroyProfileOnBrowserClose,HttpsUpgrades,HttpsFirstBalancedModeAutoEnable',
  'LensOverlay,MediaRouter,PaintHolding,AvoidCorsURLLoaderRestartOnRedirect,TcpPortRandomizationWin',
  'OptimizationHints,NetworkTimeServiceQuerying,AimEnabled,PreconnectToSearch',
  // A full Chromium renders its toolbar as web pages, even when headless: about two seconds of CPU for every test.
  'InitialWebUI,PreloadTopChromeWebUI,WebUIOmniboxPopup,WebUIOmniboxAimPopup,WebUIOmniboxFullPopup,WebUIReloadButton',
];

const flags = [
  `--disable-features=${disabledFeatures.join(',')}`,
  ...`--no-sandbox --disable-gpu --disable-quic --no-first-run --disable-background-networking
  --disable-component-update --disable-sync`.split(/\s+/),
  // Editing a kata requests a WebContainer from StackBlitz. Tests must reach only this machine.
  '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE 127.0.0.1',
];

/** Where Chrome, Chromium and Edge are installed, for all users or for one. Windows comes with Edge. */
function systemBrowsers(): string[] {
  if (process.platform === 'win32') {
    const folders = ['ProgramFiles', 'ProgramFiles(x86)', 'LocalAppData'].flatMap(
      (name) => process.env[name] ?? [],
    );
    const programs = [
      'Google/Chrome/Application/chrome.exe',
      'Chromium/Application/chrome.exe',
      'Microsoft/Edge/Application/msedge.exe',
    ];
    return programs.flatMap((program) => folders.map((folder) => join(folder, program)));
  }
  if (process.platform === 'darwin') {
    const folders = ['/Applications', join(homedir(), 'Applications')];
    const names = ['Google Chrome', 'Chromium', 'Microsoft Edge'];
    return names.flatMap((name) => folders.map((folder) => join(folder, `${name}.app/Contents/MacOS`, name)));
  }
  return [
    '/usr/bin/chromium',
    '/usr/bin/chromium-browser',
    '/usr/bin/google-chrome',
    '/opt/google/chrome/chrome',
  ];
}

/**
 * Finds a Chromium. `LOCKSTEP_CHROMIUM` names one by its path. Otherwise the order is the headless shell from npm
 * (Linux on x64), Playwright's own, and one on the system: the first two have pinned versions and use less CPU.
 */
export async function findBrowser(): Promise<BrowserLaunchOptions> {
  const configured = process.env['LOCKSTEP_CHROMIUM'];
  if (configured) return { executablePath: configured, args: flags };
  // The browser from npm needs glibc.
  const isAlpine = existsSync('/etc/alpine-release');
  if (process.platform === 'linux' && process.arch === 'x64' && !isAlpine) return unpackBrowser();
  if (existsSync(chromium.executablePath())) return { args: flags };
  const system = systemBrowsers().find((path) => existsSync(path));
  if (system !== undefined) return { executablePath: system, args: flags };
  throw new Error(
    'The browser tests found no Chrome, Chromium or Edge. Run `npx playwright install chromium`, and then the tests again. To use a browser in another place, set LOCKSTEP_CHROMIUM to its path.',
  );
}

/**
 * Unpacks `@sparticuz/chromium` below `.cache`, with the libraries (NSS, expat) that it ships but unpacks only on
 * AWS. Its own flags disable web security, so they are not used.
 */
async function unpackBrowser(): Promise<BrowserLaunchOptions> {
  const require = createRequire(import.meta.url);
  const packageDir = join(dirname(require.resolve('@sparticuz/chromium')), '..');
  const { version } = require(join(packageDir, 'package.json')) as { version: string };
  const folder = join(import.meta.dirname, '../../.cache', `chromium-${version}`);
  const { default: packaged, inflate } = await withTmpdir(folder, () => import('@sparticuz/chromium'));
  const [executablePath] = await withTmpdir(folder, async () =>
    Promise.all([packaged.executablePath(), inflate(join(packageDir, 'bin', 'al2023.tar.br'))]),
  );
  const fonts = join(folder, 'fonts.conf');
  await writeFile(fonts, fontConfig(folder));
  const env = { LD_LIBRARY_PATH: join(folder, 'al2023', 'lib'), FONTCONFIG_FILE: fonts };
  return { executablePath, args: [...flags, '--headless=shell', '--no-zygote'], env };
}

/** The package unpacks into the system's temporary folder, and reads `TMPDIR` each time it needs it. */
async function withTmpdir<T>(folder: string, action: () => Promise<T>): Promise<T> {
  await mkdir(folder, { recursive: true });
  const before = process.env['TMPDIR'];
  process.env['TMPDIR'] = folder;
  try {
    return await action();
  } finally {
    if (before === undefined) delete process.env['TMPDIR'];
    else process.env['TMPDIR'] = before;
  }
}

/**
 * The package's configuration looks for fonts on AWS. Without a fallback font, Chromium crashes at the first arrow
 * character.
 */
const fontConfig = (folder: string): string => `<?xml version="1.0"?>
<!DOCTYPE fontconfig SYSTEM "fonts.dtd">
<fontconfig><dir>${join(folder, 'fonts')}</dir><cachedir>${join(folder, 'fonts-cache')}</cachedir></fontconfig>
`;
