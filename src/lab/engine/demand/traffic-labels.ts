import { behindProxies } from '../../model/analysis/blame.ts';
import type { Design } from '../../model/design.ts';
import { displayName } from '../../model/format.ts';
import { hashKey } from '../components/attach-behaviour.ts';
import { connect, write } from '../core/request.ts';
import type { Request } from '../core/state.ts';
import type { Labels } from './demand-meter.ts';

/** Labels the work of a design without handlers by its operation and its caller. */
export function trafficLabels(design: Design): Labels {
  return {
    wait: (request) => {
      const callee = displayName(design, behindProxies(design, request.component.id));
      return { name: `Waiting for ${callee}${forOperation(request)}` };
    },
    work: (request) => {
      const { component, call, op, key, shard, operation } = request;
      if (op === connect) return { name: 'Opening connections' };
      if (component.isQueue) return { name: `Processing messages${forOperation(request)}` };
      const from = call && !call.from.isProxy ? ` from ${displayName(design, call.from.id)}` : '';
      const name = `${op === write ? 'Writes' : 'Reads'}${from}${forOperation(request)}`;
      if (component.shards === 0 || shard >= 0) return { name };
      // Keys are numbered by their popularity.
      const describe = (): string =>
        key === operation.firstKey ? 'the most popular key' : 'one popular key';
      return { name, partitions: [{ hash: hashKey(key), describe }], row: { lock: key, describe } };
    },
  };
}

function forOperation({ operation: { traffic } }: Request): string {
  return traffic.name === undefined ? '' : ` for \`${traffic.name}\``;
}
