import type { Handlers } from './design';

export default {
  async search({ query, page }, { index }) {
    // Ask the index only if you have no stored answer.
    return index.search({ query, page });
  },

  async remove({ url }) {
    // From the second stage: keep this URL out of the answers that you have stored.
  },
} satisfies Handlers;
