import './coming-back';
import './torn-records';
import './repetitions';
import './no-change';
import './any-moment';
import './io-errors';
