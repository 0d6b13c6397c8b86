export { plural } from '../../domain/text.ts';
