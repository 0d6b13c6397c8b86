/** A local edit. Positions and lengths are in characters. */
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
      /** Each character is inserted before the previous one. */
      readonly isBackwards?: boolean;
    };

/** An edit, or a phone disconnecting or reconnecting. */
export type Action = { readonly who: number } & (
  { readonly does: 'edit'; readonly edit: Edit } | { readonly does: 'connect'; readonly isConnected: boolean }
);

export type CrdtKind = 'counter' | 'set' | 'map' | 'text';

/** Everything that determines a trace, apart from the code. An action's `who` is an index into `people`. */
export interface Input {
  readonly kind: CrdtKind;
  readonly people: readonly string[];
  readonly actions: readonly Action[];
}
