// Lockstep's own rules for Oxlint.
import { layerRule } from './layers.ts';
import { oneStepRule } from './one-step-a-line.ts';

export default { meta: { name: 'lockstep' }, rules: { layers: layerRule, 'one-step-a-line': oneStepRule } };
