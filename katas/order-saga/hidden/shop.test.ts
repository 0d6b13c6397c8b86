import './repeating';
import './asking';
import './dying-shop';
import './similar-names';
