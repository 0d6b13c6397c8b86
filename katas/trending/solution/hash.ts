export * from '../starter/hash.ts';
