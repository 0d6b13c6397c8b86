import './resuming';
import './recovering';
import './any-crash';
