import { useState } from 'preact/hooks';

interface Draft {
  value: string;
  onInput: (event: { currentTarget: { value: string } }) => void;
  onBlur: () => void;
}

/** Props for a field that keeps what is being typed: a run that ends meanwhile would put `value` back. */
export function useDraft(value: string): Draft {
  const [typed, type] = useState<string>();
  return {
    value: typed ?? value,
    onInput: ({ currentTarget }) => type(currentTarget.value),
    onBlur: () => type(undefined),
  };
}
