// One stage, told in parts.
import './leading';
import './committing';
import './committed';
import './told-clients';
import './similar-values';
import './crashing-leader';
import './any-log';
