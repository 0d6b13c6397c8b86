export { sum } from '../../domain/sum.ts';
