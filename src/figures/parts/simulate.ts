/** The lab's simulator, for a widget that runs a design. */
export { simulate } from '../../lab/engine/simulate.ts';
export type { Design } from '../../lab/model/design.ts';
