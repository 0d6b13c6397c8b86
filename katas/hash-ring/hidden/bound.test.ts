// One stage, told in parts: its rule first, what it refuses last.
import './placing';
import './placed-keys';
import './moving-keys';
import './bounds';
import './extreme-bounds';
import './remains';
import './many-keys';
import './bad-load-factor';
