/** The types of the learner's handlers, from the tables and the connections of their design. */
import { isRecord } from '../../domain/is-record.ts';
import { codeName } from '../handlers/values.ts';
import { hasClient, hasRole, isPassedThrough, type KindWithClient } from '../model/kinds.ts';
import { tablesSchema, type ColumnType, type TableDefinition } from '../model/tables.ts';
import { callsOf, rulesOf } from './rules.ts';
import type { Challenge, Parts } from './schema.ts';

/** Handlers import their types from `./design`. It imports `./api`, the challenge's, and `lockstep/lab`. */
export const designTypesFile = 'design.ts';

const typeOf = (type: ColumnType): string => (type === 'json' ? 'lab.Stored' : type.replace('?', ' | null'));

function tableType({ columns, partitionKey, sortKey }: TableDefinition, incremented: string): string {
  const row = Object.entries(columns).map(([name, type]) => `${name}: ${typeOf(type)}`);
  const key = [...partitionKey, ...sortKey].filter((name) => name in columns).map((name) => `'${name}'`);
  return `lab.Table<{ ${row.join('; ')} }, ${key.join(' | ') || 'never'}${incremented}>`;
}

function databaseType(id: string, parts: Parts): string {
  const tables = Object.entries(tablesSchema.safeParse(parts[id]?.tables).data ?? {});
  const all = (incremented: string): string =>
    `{\n${tables.map(([name, table]) => `    ${name}: ${tableType(table, incremented)};\n`).join('')}  }`;
  return `lab.Database<${all('')}, ${all(', void')}>`;
}

/** The type of a component in a handler's context. */
const clientTypes: Record<KindWithClient, (id: string, parts: Parts) => string> = {
  database: databaseType,
  cache: () => 'lab.Cache',
  queue: () => 'lab.Queue',
  'object-store': () => 'lab.ObjectStore',
  external: (id) => `api.ThirdParties['${codeName(id)}']`,
};

/** The source of `design.ts`. The design may be unfinished. */
export function handlerTypes(challenge: Challenge, parts: Parts): string {
  const kindOf = (id: string): string | undefined => rulesOf(challenge, id)?.kind;
  const ids = Object.keys(parts).filter(kindOf);
  const destinationsOf = (from: string, operation?: string, seen: readonly string[] = []): string[] =>
    callsOf(parts[from])
      .filter(
        ({ to, only }) =>
          !seen.includes(String(to)) && (!operation || !Array.isArray(only) || only.includes(operation)),
      )
      .map(({ to }) => String(to))
      .flatMap((to) => (isPassedThrough(kindOf(to)) ? destinationsOf(to, operation, [...seen, to]) : to));
  const clientOf = (id: string): string | undefined => {
    const kind = kindOf(id);
    return hasClient(kind) ? clientTypes[kind](id, parts) : undefined;
  };
  const callers = ids.filter((id) => hasRole(kindOf(id), 'compute'));
  const contextName = (id: string): string => `${codeName(`-${id}`)}Context`;
  const contexts = callers.map((id) => {
    const members = [...new Set(destinationsOf(id))].flatMap((to) =>
      clientOf(to) ? `  ${codeName(to)}: ${clientOf(to)};\n` : [],
    );
    return `export interface ${contextName(id)}${kindOf(id) === 'service' ? ' extends lab.ResponseControl' : ''} {\n${members.join('')}}\n`;
  });
  const clients = ids.find((id) => kindOf(id) === 'clients') ?? '';
  const { operations } = rulesOf(challenge, clients)?.settings ?? {};
  const contextOfOperation = Object.keys(isRecord(operations) ? operations : {}).map((operation) => {
    const service = destinationsOf(clients, operation).find((id) => kindOf(id) === 'service');
    return `  ${codeName(operation)}: ${service ? contextName(service) : 'NotConnectedToAService'};\n`;
  });
  const consumers = callers
    .filter((id) => kindOf(id) === 'queue')
    .map(
      (id) =>
        `  /** Receives the queue's messages. If it throws, they are delivered again. */\n  ${codeName(id)}(messages: lab.Stored[], context: ${contextName(id)}): Promise<unknown>;\n`,
    );
  return `// Generated from your design.
import type * as lab from 'lockstep/lab';
import type * as api from './api';

${contexts.join('\n')}
interface NotConnectedToAService extends lab.ResponseControl {}

interface Contexts {
${contextOfOperation.join('')}}

export type Handlers = {
  [Name in keyof api.Api]: (
    input: Parameters<api.Api[Name]>[0],
    context: Contexts[Name],
  ) => ReturnType<api.Api[Name]>;
} & {
${consumers.join('')}};
`;
}
