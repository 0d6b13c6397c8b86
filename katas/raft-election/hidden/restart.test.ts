// One stage, told in parts.
import './coming-back';
import './stored-ballots';
import './crash-anywhere';
import './any-crash';
import './similar-names';
