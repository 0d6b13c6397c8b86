import { placeOf, statesIn } from '../../figures/parts/fragment.ts';

/**
 * A link to a widget's state names no element, so the browser does not go there. This does; once the widget is in
 * sight it wakes up, and takes the state by itself.
 */
function goToWidget(): void {
  const [id] = statesIn(location.hash).keys();
  if (id !== undefined) document.getElementById(placeOf(id))?.scrollIntoView({ block: 'start' });
}

/** Leads back to the link that was followed, as long as the figure is in sight and the link is not. */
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
  const figure = document.getElementById(placeOf(id))?.closest('figure');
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
  // A second click on the same link changes no address, and leads to the figure all the same.
  if (link.hash === location.hash) goToWidget();
});

goToWidget();
addEventListener('hashchange', goToWidget);
