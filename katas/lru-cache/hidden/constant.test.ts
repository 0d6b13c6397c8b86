// Time is measured before memory: the garbage that a memory test makes slows down the tests after it.
import './costs';
import './memory';
