export * from '../starter/memory-store.ts';
