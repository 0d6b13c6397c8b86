import type { Handlers } from './design';

export default {
  async search({ query, page }, { cache, index }) {
    // Return a stored answer. If there is none, call index.search({ query, page }), and store its answer.
    return { results: [], complete: true };
  },

  async remove({ url }) {
    // From the second stage: keep this URL out of the answers that you have stored.
  },
} satisfies Handlers;
