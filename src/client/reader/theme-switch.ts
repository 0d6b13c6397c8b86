import { textItem } from '../storage/stored-item.ts';

type Theme = 'light' | 'dark';

/** The theme the page is shown in now. */
function currentTheme(): Theme {
  return document.documentElement.dataset.theme === 'dark' ? 'dark' : 'light';
}

/** Shows a theme and remembers it, where the browser lets a page remember anything. */
function setTheme(theme: Theme): void {
  document.documentElement.dataset.theme = theme;
  textItem('theme').write(theme);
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
