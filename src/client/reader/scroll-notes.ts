/** Marks formulas and tables that are wider than the column: phones show no scroll bar, and what is cut off may look whole. */
const observer = new ResizeObserver((changes) => {
  // The note changes the height, which must not happen while sizes are reported.
  requestAnimationFrame(() => {
    for (const { target } of changes)
      target.toggleAttribute('data-scrolls', target.scrollWidth > target.clientWidth + 2);
  });
});

function watch(): void {
  observer.disconnect();
  for (const element of document.querySelectorAll('.formula, .table-place')) observer.observe(element);
}

watch();
document.fonts.addEventListener('loadingdone', watch);
