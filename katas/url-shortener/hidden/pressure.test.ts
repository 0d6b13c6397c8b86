// One stage, told in parts.
import './at-once';
import './half-sent-bodies';
import './caching';
import './cache-places';
import './late-answers';
import './own-changes';
import './cache-failures';
import './settings';
import './same-answers';
import './limiting';
import './limit-windows';
import './limit-counting';
import './key-service';
import './keyed-codes';
import './cache-memory';
