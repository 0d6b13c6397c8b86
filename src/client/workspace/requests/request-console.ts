import { computed, signal, type ReadonlySignal, type Signal } from '@preact/signals';
import type { HttpRequest, PreparedRequest } from '../../../domain/http.ts';
import { fillIn } from '../../../domain/requests-file.ts';
import { oneOf, remembered } from '../layout/remembered.ts';
import { draftOf, readDraft } from './draft.ts';
import type { Draft } from './draft.ts';
import { nextOf } from './follow.ts';
import { createLog } from './log.ts';
import type { Exchange, Log } from './log.ts';
import { placeNames, ServerSupervisor } from './server-supervisor.ts';
import type { SupervisorParts, PlaceName, Running } from './server-supervisor.ts';

/** A kata's console: requests to the learner's server, and what it answers. */
export interface RequestConsole {
  prepared: readonly PreparedRequest[];
  draft: Signal<Draft>;
  /** What is wrong with the draft that was to be sent. */
  problem: ReadonlySignal<string | undefined>;
  log: Log;
  place: Signal<PlaceName>;
  running: ReadonlySignal<Running | undefined>;
  /** Sends the draft. */
  send(): void;
  sendAgain(exchange: Exchange): void;
  /** Makes a request the draft, with what is known filled in. */
  edit(request: HttpRequest): void;
  /** Goes where an answer leads, if that is this server. */
  follow(exchange: Exchange): void;
  restart(): void;
}

/** Opens the console of a kata that is a server. */
export function openRequestConsole(
  prepared: readonly PreparedRequest[],
  parts: Omit<SupervisorParts, 'place' | 'onNote'>,
): RequestConsole {
  const place = remembered<PlaceName>('requests-place', 'worker', oneOf(...placeNames));
  const draft = signal(draftOf(prepared[0] ?? { method: 'GET', target: '/', headers: [], body: '' }));
  const problem = signal<string | undefined>();
  const log = createLog();
  const supervisor = new ServerSupervisor({ ...parts, place, onNote: log.note });

  const ask = async (request: HttpRequest): Promise<void> => {
    const id = log.begin(request);
    const { answer, baseUrl } = await supervisor.ask(request);
    log.answer(id, answer, baseUrl);
  };

  return {
    prepared,
    draft,
    problem: computed(() => problem.value),
    log,
    place,
    running: supervisor.running,
    send() {
      const read = readDraft(draft.value, log.valueOf);
      problem.value = 'problem' in read ? read.problem : undefined;
      if ('request' in read) void ask(read.request);
    },
    sendAgain: ({ request }) => void ask(request),
    edit(request) {
      problem.value = undefined;
      draft.value = draftOf(fillIn(request, log.valueOf));
    },
    follow({ request, answer, baseUrl }) {
      const next = answer?.response && nextOf(request, answer.response, baseUrl);
      if (!next || 'outside' in next) return;
      draft.value = draftOf(next.request);
      void ask(next.request);
    },
    restart: () => supervisor.restart(),
  };
}
