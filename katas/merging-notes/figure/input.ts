/** What somebody does to their own notes. Places and counts are in characters. */
export type Edit =
  | { readonly does: 'count'; readonly n: number }
  | { readonly does: 'add'; readonly value: string }
  | { readonly does: 'remove'; readonly value: string }
  | { readonly does: 'set'; readonly text: string }
  | { readonly does: 'delete' }
  | {
      readonly does: 'write';
      readonly at: number;
      readonly erase: number;
      readonly text: string;
      /** Each letter is typed in front of the one before. */
      readonly isBackwards?: boolean;
    };

/** An edit by somebody, or a phone that goes out of reach of the others or comes back. */
export type Action = { readonly who: number } & (
  { readonly does: 'edit'; readonly edit: Edit } | { readonly does: 'connect'; readonly isConnected: boolean }
);

export type CrdtKind = 'counter' | 'set' | 'map' | 'text';

/** All that a history depends on, beside the code. `who` is a place in `people`. */
export interface Input {
  readonly kind: CrdtKind;
  readonly people: readonly string[];
  readonly actions: readonly Action[];
}
