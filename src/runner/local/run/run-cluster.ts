import type { HttpRequest } from '../../../shared/domain/http.ts';
import { LocalError } from '../../../shared/node/local-error.ts';
import { LocalCluster, type ClusterOptions } from './cluster.ts';
import { commandNames, createControl } from './control.ts';
import { lockDataFolder, type DataFolder } from './data-folder.ts';
import { listenOnLoopback, textReply, type LoopbackServer, type HttpReply } from './loopback-server.ts';
import { RequestError } from './request-error.ts';
import { RunSession } from './session.ts';
import type { RunBundle } from '../../../shared/domain/kata/folder-schemas.ts';

type ExampleRequest = NonNullable<RunBundle['cluster']>['examples'][number];

export interface ClusterRun extends Pick<ClusterOptions, 'launch' | 'job'> {
  examples: readonly ExampleRequest[];
  port: number;
  fresh: boolean;
}

/** Runs a cluster until the learner stops it. */
export async function runCluster({ launch, job, examples, port, fresh }: ClusterRun): Promise<void> {
  let handle: (request: HttpRequest) => Promise<HttpReply> = () =>
    Promise.reject(new RequestError(503, 'The cluster is starting.'));
  // The port comes first, so that --fresh deletes nothing if the run cannot start.
  const server = await listenOnLoopback(port, (request) => handle(request));
  const session = new RunSession(job.nodes);
  let data: DataFolder | undefined;
  let cluster: LocalCluster | undefined;
  try {
    data = lockDataFolder(launch.folder, job.nodes.length, fresh);
    cluster = new LocalCluster({ launch, data: data.path, job, log: (...line) => session.log(...line) });
    session.print(introduction(server, data, job.nodes, examples));
    const isStopped = await Promise.race([cluster.start(), session.stopped.then(() => true)]);
    if (isStopped) return;
    if (cluster.nodes.some(({ status }) => !status)) throw startError(data);
    handle = takeCommands(cluster, session);
    await session.stopped;
  } finally {
    server.close();
    await cluster?.stop();
    data?.release();
    session.close();
  }
}

/** Reads commands from the terminal, and returns the handler that takes them over HTTP. */
function takeCommands(
  cluster: LocalCluster,
  session: RunSession,
): (request: HttpRequest) => Promise<HttpReply> {
  const control = createControl(cluster);
  session.readCommands(async (line) => {
    const output = await control(line).catch((error: Error) => error);
    if (output instanceof Error) session.print(output.message);
    // The log already shows the response to a request.
    else if (!/^\s*send\s/.test(line)) session.print(output);
  });
  return async ({ method, target, body }) => {
    const name = target.replace(/^\/|\/?(\?.*)?$/g, '');
    if (method === 'GET' && name === '') {
      const nodes = cluster.nodes.map(({ id, state, pid, status }) => ({ id, state, pid, status }));
      return jsonReply(JSON.stringify({ nodes, partition: [...cluster.isolated] }, null, 2));
    }
    if (method !== 'POST') throw new RequestError(405, 'POST a command to /, or a JSON request to /<node>.');
    if (name !== '') return jsonReply(await cluster.request(name, body));
    const output = await control(body);
    if (!/^\s*(send|status|help)\b/.test(body)) session.print(output);
    return textReply(200, output);
  };
}

const jsonReply = (json: string): HttpReply => textReply(200, json, 'application/json');

function introduction(
  { url }: LoopbackServer,
  { name, isReused }: DataFolder,
  nodes: readonly string[],
  examples: readonly ExampleRequest[],
): string {
  // A WebContainer's shell and those of Windows differ from a POSIX shell, so `send` is safer there.
  const prefersSend = process.platform === 'win32' || 'webcontainer' in process.versions;
  const requests = examples.map(({ to, request }) => {
    const json = JSON.stringify(request);
    return prefersSend ? `  send ${to} ${json}` : `  curl ${url}/${to} -d '${json.replaceAll("'", "'\\''")}'`;
  });
  return [
    `Running ${nodes.join(', ')} at ${url}. Ctrl+C stops them.`,
    isReused ? `They recover their data from ${name}; --fresh deletes it.` : `Their data is in ${name}.`,
    `Type a command (${commandNames.join(', ')}), or POST it to that URL.`,
    ...(requests.length > 0 ? ['Requests to try:', ...requests] : []),
    '',
  ].join('\n');
}

const startError = ({ isReused }: DataFolder): LocalError =>
  new LocalError(
    `The cluster did not start. Fix the error above.${isReused ? ' If your storage format has changed, run again with --fresh.' : ''}`,
  );
