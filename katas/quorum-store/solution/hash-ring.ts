export * from '../starter/hash-ring.ts';
