// One stage, told in parts.
import './differences';
import './comparing';
import './anti-entropy-convergence';
import './chaos';
