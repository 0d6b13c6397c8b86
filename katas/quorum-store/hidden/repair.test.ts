// One stage, told in parts.
import './repairing';
import './repair-convergence';
