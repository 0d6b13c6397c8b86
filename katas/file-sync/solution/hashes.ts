export * from '../starter/hashes.ts';
