export * from '../starter/job.ts';
