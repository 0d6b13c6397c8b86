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
const wayBack = document.createElement('button');
wayBack.type = 'button';
wayBack.className = 'button way-back';
wayBack.textContent = 'Back to the text';

let followed: HTMLAnchorElement | undefined;
const inSight = new Set<Element>();
const sight = new IntersectionObserver((entries) => {
  for (const { target, isIntersecting } of entries) {
    if (isIntersecting) inSight.add(target);
    else inSight.delete(target);
  }
  const figure = [...inSight].find((element) => element !== followed);
  if (figure && followed && !inSight.has(followed)) figure.append(wayBack);
  else wayBack.remove();
});

function follow(link: HTMLAnchorElement): void {
  const [id = ''] = statesIn(link.hash).keys();
  const figure = document.getElementById(placeOf(id))?.closest('figure');
  if (!figure) return;
  sight.disconnect();
  inSight.clear();
  followed = link;
  sight.observe(link);
  sight.observe(figure);
}

wayBack.addEventListener('click', () => {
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
