import './committing';
import './members';
import './sharing';
import './distinct-groups';
