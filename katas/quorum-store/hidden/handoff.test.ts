// One stage, told in parts.
import './leaving-hints';
import './handing-over';
import './handoff-convergence';
