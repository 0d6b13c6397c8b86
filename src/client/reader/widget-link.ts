import { widgetElementId, statesIn } from '../../figures/parts/fragment.ts';

/**
 * A link to a widget's state matches no element ID, so the browser does not scroll to it. Once the widget is
 * visible, it hydrates and reads the state itself.
 */
function goToWidget(): void {
  const [id] = statesIn(location.hash).keys();
  if (id !== undefined) document.getElementById(widgetElementId(id))?.scrollIntoView({ block: 'start' });
}

/** Returns to the followed link. It is shown while the figure is visible and the link is not. */
const backButton = document.createElement('button');
backButton.type = 'button';
backButton.className = 'button way-back';
backButton.textContent = 'Back to the text';

let followed: HTMLAnchorElement | undefined;
const visible = new Set<Element>();
const observer = new IntersectionObserver((entries) => {
  for (const { target, isIntersecting } of entries) {
    if (isIntersecting) visible.add(target);
    else visible.delete(target);
  }
  const figure = [...visible].find((element) => element !== followed);
  if (figure && followed && !visible.has(followed)) figure.append(backButton);
  else backButton.remove();
});

function follow(link: HTMLAnchorElement): void {
  const [id = ''] = statesIn(link.hash).keys();
  const figure = document.getElementById(widgetElementId(id))?.closest('figure');
  if (!figure) return;
  observer.disconnect();
  visible.clear();
  followed = link;
  observer.observe(link);
  observer.observe(figure);
}

backButton.addEventListener('click', () => {
  followed?.scrollIntoView({ block: 'center' });
  followed?.focus({ preventScroll: true });
});

document.addEventListener('click', ({ target }) => {
  const link = target instanceof Element ? target.closest<HTMLAnchorElement>('a[href^="#w-"]') : undefined;
  if (!link || link.closest('.widget')) return;
  follow(link);
  // A second click on the same link fires no `hashchange`.
  if (link.hash === location.hash) goToWidget();
});

goToWidget();
addEventListener('hashchange', goToWidget);
