/** Entry point of the lab's simulator, which runs without a page. `simulator.md` describes it. */
export * from './model/design.ts';
export * from './model/components.ts';
export { faultEffects } from './model/fault.ts';
export { operationSchema } from './model/operation.ts';
export { checkDesign } from './model/check-design.ts';
export { findLimit } from './engine/find-limit.ts';
export * from './model/prices.ts';
export type * from './model/result.ts';
export * from './engine/simulate.ts';
