export * from '../starter/keys.ts';
