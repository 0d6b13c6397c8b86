export * from '../starter/api.ts';
