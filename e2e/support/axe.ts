import AxeBuilder from '@axe-core/playwright';
import type { Page } from '@playwright/test';

const tags = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'];

/** Violations of WCAG 2.2 AA and of axe's best practices, on the whole page or within `selector`. */
export async function axeViolations(page: Page, selector?: string): Promise<string[]> {
  // By default axe opens a second page and computes a selector for every element that passes, which takes seconds.
  // Legacy mode does not enter cross-origin frames; the only one is the hidden sandbox.
  const axe = new AxeBuilder({ page }).setLegacyMode().options({ resultTypes: ['violations'] });
  const scoped = selector ? axe.include(selector) : axe;
  const { violations } = await scoped.withTags(tags).analyze();
  return violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html ?? ''}`);
}
