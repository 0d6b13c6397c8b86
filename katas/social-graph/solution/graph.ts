export * from '../starter/graph.ts';
