// Preloaded into every process of a container: reports each port that it listens on to the host, on descriptor 3.
import { writeSync } from 'node:fs';
import { Server } from 'node:net';

const { listen } = Server.prototype;
Server.prototype.listen = function (...args) {
  this.once('listening', () => writeSync(3, `${this.address().port}\n`));
  return listen.apply(this, args);
};
