export * from '../starter/geometry.ts';
