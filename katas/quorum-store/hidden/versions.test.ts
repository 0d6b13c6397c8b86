// One stage, told in parts.
import './siblings';
import './deleting';
import './dots';
import './retries';
