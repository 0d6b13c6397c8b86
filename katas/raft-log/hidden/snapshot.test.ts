// One stage, told in parts.
import './taking-snapshots';
import './installing-snapshots';
import './snapshot-state';
import './chaos';
