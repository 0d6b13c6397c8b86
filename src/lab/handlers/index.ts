/** `lockstep/lab`: the types for the files of a challenge with handlers, and data and story patterns for its workload. */
export * from './awkward-data.ts';
export type * from './handler-api.ts';
export * from './patterns/ids.ts';
export * from './patterns/repetition.ts';
export * from './patterns/time.ts';
export type * from './workload.ts';
