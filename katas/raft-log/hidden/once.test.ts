// One stage, told in parts.
import './asking-again';
import './retries';
import './any-retry';
