// Preloaded into every process of a container: appends each port that it opens or closes to a file that the host reads.
import { appendFileSync } from 'node:fs';
import { Server } from 'node:net';
import process from 'node:process';

const file = process.env.STAND_IN_PORTS ?? '';
/** @param {'open' | 'close'} type @param {number} port */
const report = (type, port) => appendFileSync(file, `${JSON.stringify([type, port])}\n`);

const { listen } = Server.prototype;
/** @this {Server} @param {unknown[]} args */
Server.prototype.listen = function (...args) {
  this.once('listening', () => {
    const address = this.address();
    if (address === null || typeof address === 'string') return;
    const { port } = address;
    report('open', port);
    this.once('close', () => report('close', port));
  });
  return Reflect.apply(listen, this, args);
};
