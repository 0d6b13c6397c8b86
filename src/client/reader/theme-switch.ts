import { localItems } from '../storage/course-storage.ts';

type Theme = 'light' | 'dark';

/** Where the reader's choice is kept; absent, the system decides. `ThemeScript.astro` reads it before the first paint. */
const themeKey = 'lockstep:theme';

/** The theme the page is shown in now. */
function currentTheme(): Theme {
  return document.documentElement.dataset.theme === 'dark' ? 'dark' : 'light';
}

/** Shows a theme and remembers it, where the browser lets a page remember anything. */
function setTheme(theme: Theme): void {
  document.documentElement.dataset.theme = theme;
  try {
    localItems.setItem(themeKey, theme);
  } catch {
    // Storage is forbidden or full: the choice holds for this page.
  }
}

/** The button in the header: pressed means dark. */
class ThemeSwitch extends HTMLElement {
  connectedCallback(): void {
    const button = this.querySelector('button');
    if (!button) return;
    const show = () => button.setAttribute('aria-pressed', String(currentTheme() === 'dark'));
    button.addEventListener('click', () => setTheme(currentTheme() === 'dark' ? 'light' : 'dark'));
    new MutationObserver(show).observe(document.documentElement, { attributeFilter: ['data-theme'] });
    show();
  }
}

customElements.define('theme-switch', ThemeSwitch);
