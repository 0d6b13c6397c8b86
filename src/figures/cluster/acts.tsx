// Deprecated path, kept for existing courses. Import `fault-controls.tsx` instead.
import { FaultButtons } from './fault-controls.tsx';

export * from './fault-controls.tsx';

/** @deprecated Use `FaultButtons` from `fault-controls.tsx`. */
export const Acts = FaultButtons;
