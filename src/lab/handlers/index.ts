/** `lockstep/lab`: the types for the files of a challenge with handlers, and data for its workload. */
export * from './awkward-data.ts';
export type * from './handler-api.ts';
export type * from './workload.ts';
