import './retaining';
import './compacting';
import './tombstones';
import './what-comes-next';
import './room';
import './forgetting-anywhere';
import './distinct-records';
import './reused-files';
