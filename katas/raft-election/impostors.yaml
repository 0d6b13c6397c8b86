# yaml-language-server: $schema=../impostors.schema.json
adds-an-entry-when-elected:
  stage: lead
  test: 'leads again after it was deposed, with one heartbeat every 50 ms, and its log as it was'
  belief: 'A new leader in Raft begins with an empty entry, so its log is one longer.'
  edits:
    raft-node.ts:
      - find: 'readonly #log: LogEnd;'
        put: '#log: LogEnd;'
      - find: "this.#env.clearTimer('election');"
        put: |-
          this.#log = { lastLogIndex: this.#log.lastLogIndex + 1, lastLogTerm: this.term };
          this.#env.clearTimer('election');

adds-term-and-index-of-a-log:
  stage: vote
  test: refuses a candidate whose log is longer but ends with an earlier term
  belief: 'A term is worth a thousand entries: no log gets longer than that.'
  edits:
    raft-node.ts:
      - find: |-
          theirs.lastLogTerm === own.lastLogTerm
            ? theirs.lastLogIndex < own.lastLogIndex
            : theirs.lastLogTerm < own.lastLogTerm;
        put: |-
          1_000 * theirs.lastLogTerm + theirs.lastLogIndex < 1_000 * own.lastLogTerm + own.lastLogIndex;

adds-up-elections:
  stage: lead
  test: does not count votes of an earlier term, nor votes that were counted in an earlier election
  belief: Who has voted once will do so again.
  edits:
    raft-node.ts:
      - find: this.#votes.clear();
        put: ''

answers-heartbeats-then-saves:
  stage: restart
  test: 'keeps its word when it hears of leaders of higher terms, wherever a crash strikes'
  belief: 'Only votes are promises: a heartbeat can be answered before the term is on the disk.'
  edits:
    raft-node.ts:
      - find: 'if (message.term > this.term) this.#enterTerm(message.term);'
        put: |-
          if (message.term > this.term && message.type === 'append') {
            this.#env.send(from, { type: 'append-reply', term: message.term, success: true });
            this.#enterTerm(message.term);
            this.leader = from;
            return this.#awaitLeader();
          }
          if (message.term > this.term) this.#enterTerm(message.term);

answers-in-the-asker-s-term:
  stage: vote
  test: refuses a candidate of a lower term, tells it the current one, and changes nothing
  belief: An answer carries the term of its question.
  edits:
    raft-node.ts:
      - find: "this.#env.send(candidate, { type: 'vote', term: this.term, granted });"
        put: "this.#env.send(candidate, { type: 'vote', term: request.term, granted });"

answers-then-saves:
  stage: restart
  test: keeps its word when it votes, wherever a crash strikes
  belief: The answer goes out first, so that the candidate does not wait for the disk.
  edits:
    raft-node.ts:
      - find: const granted = request.term === this.term && isFree && !isBehind(request, this.#log);
        put: |-
          const granted = request.term === this.term && isFree && !isBehind(request, this.#log);
          this.#env.send(candidate, { type: 'vote', term: this.term, granted });
      - find: "this.#env.send(candidate, { type: 'vote', term: this.term, granted });"
        put: ''

any-message-of-the-leader-resets-the-timer:
  stage: lead
  test: 'does not wait any longer for late messages from its own leader'
  belief: 'Whatever the leader sends in its term shows that it is alive.'
  edits:
    raft-node.ts:
      - find: 'if (message.term > this.term) this.#enterTerm(message.term);'
        put: |-
          if (message.term > this.term) this.#enterTerm(message.term);
          if (from === this.leader && message.term === this.term && message.type !== 'append') this.#awaitLeader();

asks-a-majority:
  stage: stand
  test: asks each of the others for its vote, once, in a cluster of 5
  belief: A majority is all that is needed, so a majority is asked.
  edits:
    raft-node.ts:
      - find: "this.#broadcast({ type: 'request-vote', term: this.term, ...this.#log });"
        put: |-
          const needed = this.#env.peers.slice(0, Math.ceil(this.#env.peers.length / 2));
          for (const peer of needed) this.#env.send(peer, { type: 'request-vote', term: this.term, ...this.#log });

asks-then-saves:
  stage: restart
  test: keeps its word when it stands, and others ask for its vote, wherever a crash strikes
  belief: 'Requests first: the disk can work while they travel.'
  edits:
    raft-node.ts:
      - find: 'this.#cast({ term: this.term + 1, votedFor: id });'
        put: ''
      - find: "this.#broadcast({ type: 'request-vote', term: this.term, ...this.#log });"
        put: |-
          this.#broadcast({ type: 'request-vote', term: this.term + 1, ...this.#log });
          this.#cast({ term: this.term + 1, votedFor: id });

asks-until-answered:
  stage: stand
  test: stands again, in a new term, if nobody answers
  belief: Requests get lost, so they are repeated until an answer comes.
  edits:
    raft-node.ts:
      - find: if (name === 'heartbeat') this.#sendHeartbeats();
        put: |-
          if (name === 'heartbeat') this.#sendHeartbeats();
          else if (name === 'ask') this.#ask();
      - find: "this.#broadcast({ type: 'request-vote', term: this.term, ...this.#log });"
        put: this.#ask();
      - find: |-
          }

          #answerCandidate(candidate: string, request: RequestVote): void {
        put: |-
          }

          #ask(): void {
            if (this.role !== 'candidate') return;
            this.#broadcast({ type: 'request-vote', term: this.term, ...this.#log });
            this.#env.setTimer('ask', 60);
          }

          #answerCandidate(candidate: string, request: RequestVote): void {

asks-without-its-log:
  stage: stand
  test: says in its request where its log ends
  belief: The log is no part of this exercise, so zero will do.
  edits:
    raft-node.ts:
      - find: "this.#broadcast({ type: 'request-vote', term: this.term, ...this.#log });"
        put: "this.#broadcast({ type: 'request-vote', term: this.term, lastLogIndex: 0, lastLogTerm: 0 });"

ballot-as-text:
  stage: restart
  test: comes back with its vote, whatever the candidate is called
  belief: No name has a colon in it.
  edits:
    raft-node.ts:
      - find: "Object.assign(this, this.#env.storage.get<Ballot>('ballot'));"
        put: |-
          const [term, vote] = (this.#env.storage.get<string>('ballot') ?? '0:').split(':');
          Object.assign(this, { term: Number(term), votedFor: vote || null });
      - find: this.#env.storage.set('ballot', ballot);
        put: this.#env.storage.set('ballot', `${ballot.term}:${ballot.votedFor ?? ''}`);

claims-success-to-its-leader:
  stage: lead
  test: refuses a late heartbeat of its own leader from an earlier term
  belief: Who leads me now is to be obeyed, whatever it says and whenever it said it.
  edits:
    raft-node.ts:
      - find: "this.#env.send(leader, { type: 'append-reply', term: this.term, success });"
        put: "this.#env.send(leader, { type: 'append-reply', term: this.term, success: this.leader === leader });"

clears-votes-only-as-a-candidate:
  stage: lead
  test: begins each election with its own vote alone, also after it followed somebody in between
  belief: Old votes are only there if the last election has failed.
  edits:
    raft-node.ts:
      - find: const { id } = this.#env;
        put: |-
          const { id } = this.#env;
          if (this.role === 'candidate') this.#votes.clear();
      - find: this.#votes.clear();
        put: ''

compares-logs-as-text:
  stage: vote
  test: votes for a candidate whose log is longer and ends with the same term
  belief: Two numbers side by side in a string compare like the numbers themselves.
  edits:
    raft-node.ts:
      - find: |-
          theirs.lastLogTerm === own.lastLogTerm
            ? theirs.lastLogIndex < own.lastLogIndex
            : theirs.lastLogTerm < own.lastLogTerm;
        put: |-
          `${theirs.lastLogTerm}/${theirs.lastLogIndex}` < `${own.lastLogTerm}/${own.lastLogIndex}`;

counts-a-copy-after-another-vote:
  stage: lead
  test: 'counts each voter once, in whatever order the copies of their votes arrive'
  belief: 'A copy comes right after its original, so it is enough to know who voted last.'
  edits:
    raft-node.ts:
      - find: 'readonly #votes = new Set<string>();'
        put: '#votes: string[] = [];'
      - find: 'this.#votes.clear();'
        put: 'this.#votes = [];'
      - find: 'this.#votes.add(voter);'
        put: 'if (this.#votes.at(-1) !== voter) this.#votes.push(voter);'
      - find: 'if (this.#votes.size > clusterSize / 2) this.#becomeLeader();'
        put: 'if (this.#votes.length > clusterSize / 2) this.#becomeLeader();'

counts-answers:
  stage: lead
  test: does not count refusals
  belief: An answer to a request for a vote is a vote.
  edits:
    raft-node.ts:
      - find: if (this.role === 'candidate' && term === this.term && granted) this.#addVote(voter);
        put: if (this.role === 'candidate' && (granted || term === this.term)) this.#addVote(voter);

counts-copies:
  stage: lead
  test: counts a vote that arrives twice once
  belief: Every vote that arrives is a vote.
  edits:
    raft-node.ts:
      - find: 'readonly #votes = new Set<string>();'
        put: 'readonly #votes: string[] = [];'
      - find: this.#votes.clear();
        put: this.#votes.length = 0;
      - find: |-
          this.#votes.add(voter);
          const clusterSize = this.#env.peers.length + 1;
          if (this.#votes.size > clusterSize / 2) this.#becomeLeader();
        put: |-
          this.#votes.push(voter);
          const clusterSize = this.#env.peers.length + 1;
          if (this.#votes.length > clusterSize / 2) this.#becomeLeader();

counts-stale-votes:
  stage: lead
  test: does not count votes of an earlier term, nor votes that were counted in an earlier election
  belief: A vote is a vote, however long it took.
  edits:
    raft-node.ts:
      - find: if (this.role === 'candidate' && term === this.term && granted) this.#addVote(voter);
        put: if (this.role === 'candidate' && term <= this.term && granted) this.#addVote(voter);

counts-voters-by-host:
  stage: lead
  test: 'tells voters apart whose names differ only in port, host, case or a leading zero'
  belief: 'The port is no part of a node’s name.'
  edits:
    raft-node.ts:
      - find: 'this.#votes.add(voter);'
        put: 'this.#votes.add(voter.replace(/:\d+$/, ''''));'

counts-votes-as-a-follower:
  stage: restart
  test: remembers that it stood itself, and does not count votes that were for what it was before
  belief: With a majority of votes one leads, whatever has happened meanwhile.
  edits:
    raft-node.ts:
      - find: if (this.role === 'candidate' && term === this.term && granted) this.#addVote(voter);
        put: if (this.role !== 'leader' && term === this.term && granted) this.#addVote(voter);

counts-votes-in-a-shared-variable:
  stage: lead
  test: elects a leader though messages take so long that votes are often split
  belief: One box for the votes is enough for a program.
  edits:
    raft-node.ts:
      - find: |-
          const isBehind = (theirs: LogEnd, own: LogEnd): boolean =>
            theirs.lastLogTerm === own.lastLogTerm
              ? theirs.lastLogIndex < own.lastLogIndex
              : theirs.lastLogTerm < own.lastLogTerm;

          /** One member of a cluster that elects a leader (Ongaro and Ousterhout, 2014, section 5.2, figure 2). */
        put: |-
          const isBehind = (theirs: LogEnd, own: LogEnd): boolean =>
            theirs.lastLogTerm === own.lastLogTerm
              ? theirs.lastLogIndex < own.lastLogIndex
              : theirs.lastLogTerm < own.lastLogTerm;

          /** Who has voted in the election. */
          const votes = new Set<string>();

          /** One member of a cluster that elects a leader (Ongaro and Ousterhout, 2014, section 5.2, figure 2). */
      - find: |-
          /** Who has voted for this node in its term. A set: a vote that arrives twice counts once. */
          readonly #votes = new Set<string>();
        put: ''
      - find: this.#votes.clear();
        put: votes.clear();
      - find: |-
          this.#votes.add(voter);
          const clusterSize = this.#env.peers.length + 1;
          if (this.#votes.size > clusterSize / 2) this.#becomeLeader();
        put: |-
          votes.add(voter);
          const clusterSize = this.#env.peers.length + 1;
          if (votes.size > clusterSize / 2) this.#becomeLeader();

does-not-answer-old-leaders:
  stage: lead
  test: refuses a heartbeat of a lower term, and changes nothing
  belief: Old messages are ignored.
  edits:
    raft-node.ts:
      - find: "this.#env.send(leader, { type: 'append-reply', term: this.term, success });"
        put: "if (success) this.#env.send(leader, { type: 'append-reply', term: this.term, success });"

does-not-ask-refusers-again:
  stage: lead
  test: asks all the others again in its next election, whatever they answered in the last
  belief: 'Who has refused once will refuse again: its messages can be saved.'
  edits:
    raft-node.ts:
      - find: 'readonly #votes = new Set<string>();'
        put: |-
          readonly #votes = new Set<string>();
          readonly #refusers = new Set<string>();
      - find: "this.#broadcast({ type: 'request-vote', term: this.term, ...this.#log });"
        put: |-
          const asked = this.#env.peers.filter((peer) => !this.#refusers.has(peer));
          for (const peer of asked) this.#env.send(peer, { type: 'request-vote', term: this.term, ...this.#log });
          this.#refusers.clear();
      - find: if (this.role === 'candidate' && term === this.term && granted) this.#addVote(voter);
        put: |-
          if (!granted) this.#refusers.add(voter);
          if (this.role === 'candidate' && term === this.term && granted) this.#addVote(voter);

does-not-save-the-term-that-deposed-it:
  stage: restart
  test: remembers the term that it has learned from a heartbeat, and that its vote in it is still free
  belief: A leader that steps down says nothing, so there is nothing to write down.
  edits:
    raft-node.ts:
      - find: if (this.role === 'leader') {
        put: |-
          const wasLeader = this.role === 'leader';
          if (wasLeader) {
      - find: 'this.#cast({ term, votedFor: null });'
        put: |-
          if (wasLeader) Object.assign(this, { term, votedFor: null });
          else this.#cast({ term, votedFor: null });

does-not-vote-for-itself:
  stage: stand
  test: 'stands for election when it has heard nothing: a candidate in the next term, with its own vote'
  belief: 'Nobody votes for oneself: the others decide.'
  edits:
    raft-node.ts:
      - find: 'this.#cast({ term: this.term + 1, votedFor: id });'
        put: 'this.#cast({ term: this.term + 1, votedFor: null });'

does-not-wait-after-voting:
  stage: vote
  test: waits anew, 150 to 299 ms, after it has granted its vote
  belief: Only a leader’s heartbeat is a reason to wait.
  edits:
    raft-node.ts:
      - find: |-
          this.#cast({ term: this.term, votedFor: candidate });
          this.#awaitLeader();
        put: 'this.#cast({ term: this.term, votedFor: candidate });'

draws-its-wait-once:
  stage: stand
  test: draws a new wait from 150 to 299 ms for every election, and never gives up
  belief: Nodes must differ from each other; each may keep the wait it has drawn.
  edits:
    raft-node.ts:
      - find: |-
          readonly #votes = new Set<string>();

          constructor(env: Env, log: LogEnd = { lastLogIndex: 0, lastLogTerm: 0 }) {
        put: |-
          readonly #votes = new Set<string>();

          readonly #wait: number;

          constructor(env: Env, log: LogEnd = { lastLogIndex: 0, lastLogTerm: 0 }) {
      - find: this.#env = env;
        put: |-
          this.#env = env;
          this.#wait = env.random.int(ELECTION_MS, 2 * ELECTION_MS - 1);
      - find: this.#env.setTimer('election', this.#env.random.int(ELECTION_MS, 2 * ELECTION_MS - 1));
        put: this.#env.setTimer('election', this.#wait);

empty-disk-takes-log-term:
  stage: restart
  test: comes back in term 0 from an empty storage, wherever its log ends
  belief: Without a stored term, that of the log is the best guess.
  edits:
    raft-node.ts:
      - find: "Object.assign(this, this.#env.storage.get<Ballot>('ballot'));"
        put: "Object.assign(this, this.#env.storage.get<Ballot>('ballot') ?? { term: this.#log.lastLogTerm });"

failed-reply-is-retried:
  stage: lead
  test: as a leader, sends no extra heartbeat for a late request, nor when a late heartbeat is refused
  belief: A heartbeat that was refused has to be sent again.
  edits:
    raft-node.ts:
      - find: return; // All that matters in it is a higher term.
        put: |-
          if (this.role === 'leader' && message.term === this.term && !message.success) {
            this.#env.send(from, { type: 'append', term: this.term });
          }

first-answer-alone-counts:
  stage: lead
  test: counts a vote though a refusal of the same voter and term comes before or after it
  belief: All answers of one voter in one term are copies.
  edits:
    raft-node.ts:
      - find: 'readonly #env: Env;'
        put: |-
          readonly #env: Env;
          readonly #answered = new Set<string>();
      - find: this.#votes.clear();
        put: |-
          this.#votes.clear();
          this.#answered.clear();
      - find: '#countVote(voter: string, { term, granted }: Vote): void {'
        put: |-
          #countVote(voter: string, { term, granted }: Vote): void {
            if (term !== this.term || this.#answered.has(voter)) return;
            this.#answered.add(voter);

first-heartbeat-after-50-ms:
  stage: lead
  test: sends everyone a heartbeat at once when it has won
  belief: Heartbeats come every 50 ms, and the first one is no exception.
  edits:
    raft-node.ts:
      - find: |-
          this.#env.clearTimer('election');
          this.#sendHeartbeats();
        put: |-
          this.#env.clearTimer('election');
          this.#env.setTimer('heartbeat', HEARTBEAT_MS);

fixed-timeout:
  stage: stand
  test: waits from 150 to 299 ms before its first election, whatever the seed
  belief: A timeout is a number one chooses once, for all nodes.
  edits:
    raft-node.ts:
      - find: this.#env.setTimer('election', this.#env.random.int(ELECTION_MS, 2 * ELECTION_MS - 1));
        put: this.#env.setTimer('election', ELECTION_MS);

follows-leaders-of-lower-terms:
  stage: lead
  test: refuses a heartbeat of a lower term, and changes nothing
  belief: A heartbeat comes from a leader, and a leader is obeyed.
  edits:
    raft-node.ts:
      - find: const success = term === this.term;
        put: const success = term <= this.term;

forgets-its-vote:
  stage: restart
  test: 'comes back with its term and its vote: refuses others, and grants it again to whom it has given it'
  belief: The term orders everything, so the term is all there is to remember.
  edits:
    raft-node.ts:
      - find: this.#env.storage.set('ballot', ballot);
        put: "this.#env.storage.set('ballot', { term: ballot.term, votedFor: null });"

gives-its-vote-to-a-better-log:
  stage: vote
  test: 'still has its vote after a refusal, for a better candidate of the same term'
  belief: 'If a better candidate comes in the same term, the vote moves on to it.'
  edits:
    raft-node.ts:
      - find: 'constructor(env: Env, log: LogEnd = { lastLogIndex: 0, lastLogTerm: 0 }) {'
        put: |-
          #chosen: LogEnd = { lastLogIndex: 0, lastLogTerm: 0 };

          constructor(env: Env, log: LogEnd = { lastLogIndex: 0, lastLogTerm: 0 }) {
      - find: 'const isFree = this.votedFor === null || this.votedFor === candidate;'
        put: |-
          const hasVoted = this.votedFor !== null && this.votedFor !== this.#env.id;
          const isFree =
            this.votedFor === null || this.votedFor === candidate || (hasVoted && isBehind(this.#chosen, request));
      - find: 'this.#cast({ term: this.term, votedFor: candidate });'
        put: |-
          this.#chosen = request;
          this.#cast({ term: this.term, votedFor: candidate });

half-is-enough:
  stage: lead
  test: leads a cluster of 4 with 3 votes, its own included, and not with 2
  belief: Half of the votes is n / 2.
  edits:
    raft-node.ts:
      - find: if (this.#votes.size > clusterSize / 2) this.#becomeLeader();
        put: if (this.#votes.size >= clusterSize / 2) this.#becomeLeader();

heartbeat-frees-the-vote:
  stage: lead
  test: keeps its vote when it hears from the leader of the term it has voted in
  belief: 'The election is over when the leader is heard: votes are free again.'
  edits:
    raft-node.ts:
      - find: if (success) {
        put: |-
          if (success) {
            if (this.votedFor !== null && this.votedFor !== leader) this.#cast({ term, votedFor: null });

heartbeats-draw-no-new-wait:
  stage: lead
  test: waits anew, 150 to 299 ms, after every heartbeat of its leader
  belief: The wait is drawn for each election; heartbeats only begin it again.
  edits:
    raft-node.ts:
      - find: |-
          readonly #votes = new Set<string>();

          constructor(env: Env, log: LogEnd = { lastLogIndex: 0, lastLogTerm: 0 }) {
        put: |-
          readonly #votes = new Set<string>();

          #wait = 0;

          constructor(env: Env, log: LogEnd = { lastLogIndex: 0, lastLogTerm: 0 }) {
      - find: |-
          start(): void {
            this.#awaitLeader();
        put: |-
          start(): void {
            this.#draw();
            this.#awaitLeader();
      - find: 'restart(): void {'
        put: |-
          restart(): void {
            this.#draw();
      - find: this.#votes.clear();
        put: |-
          this.#votes.clear();
          this.#draw();
      - find: 'this.#cast({ term: this.term, votedFor: candidate });'
        put: |-
          this.#cast({ term: this.term, votedFor: candidate });
          this.#draw();
      - find: |-
          #awaitLeader(): void {
            this.#env.setTimer('election', this.#env.random.int(ELECTION_MS, 2 * ELECTION_MS - 1));
        put: |-
          #awaitLeader(): void {
            this.#env.setTimer('election', this.#wait);
          }

          #draw(): void {
            this.#wait = this.#env.random.int(ELECTION_MS, 2 * ELECTION_MS - 1);

ignores-terms-far-ahead:
  stage: vote
  test: 'compares terms as numbers, however high they are'
  belief: 'A term that is thousands ahead can only be a damaged message.'
  edits:
    raft-node.ts:
      - find: 'if (message.term > this.term) this.#enterTerm(message.term);'
        put: |-
          if (message.term > this.term + 10_000) return;
          if (message.term > this.term) this.#enterTerm(message.term);

ignores-terms-in-answers-to-heartbeats:
  stage: lead
  test: joins the higher term that comes with an answer to a heartbeat, as a follower, whatever it was
  belief: What followers answer is about their logs, not about who leads.
  edits:
    raft-node.ts:
      - find: if (message.term > this.term) this.#enterTerm(message.term);
        put: if (message.term > this.term && message.type !== 'append-reply') this.#enterTerm(message.term);

ignores-terms-in-refusals:
  stage: lead
  test: joins the higher term that comes with a refusal of a vote, as a follower, whatever it was
  belief: A refusal is a refusal, whatever term is on it.
  edits:
    raft-node.ts:
      - find: if (message.term > this.term) this.#enterTerm(message.term);
        put: if (message.term > this.term && message.type !== 'vote') this.#enterTerm(message.term);

ignores-the-length-of-logs:
  stage: vote
  test: refuses a candidate whose log is shorter and ends with the same term
  belief: The term says how recent a log is; its length says nothing.
  edits:
    raft-node.ts:
      - find: |-
          const isBehind = (theirs: LogEnd, own: LogEnd): boolean =>
            theirs.lastLogTerm === own.lastLogTerm
              ? theirs.lastLogIndex < own.lastLogIndex
              : theirs.lastLogTerm < own.lastLogTerm;
        put: 'const isBehind = (theirs: LogEnd, own: LogEnd): boolean => theirs.lastLogTerm < own.lastLogTerm;'

ignores-the-terms-of-logs:
  stage: vote
  test: votes for a candidate whose log is shorter but ends with a later term
  belief: More entries are more knowledge.
  edits:
    raft-node.ts:
      - find: |-
          const isBehind = (theirs: LogEnd, own: LogEnd): boolean =>
            theirs.lastLogTerm === own.lastLogTerm
              ? theirs.lastLogIndex < own.lastLogIndex
              : theirs.lastLogTerm < own.lastLogTerm;
        put: 'const isBehind = (theirs: LogEnd, own: LogEnd): boolean => theirs.lastLogIndex < own.lastLogIndex;'

joins-lower-terms:
  stage: vote
  test: refuses a candidate of a lower term, tells it the current one, and changes nothing
  belief: A message with another term is a message of a new term.
  edits:
    raft-node.ts:
      - find: if (message.term > this.term) this.#enterTerm(message.term);
        put: if (message.term !== this.term) this.#enterTerm(message.term);

joins-only-if-it-votes:
  stage: vote
  test: refuses a candidate whose log is shorter and ends with the same term
  belief: Whom one refuses one does not follow, not even into the next term.
  edits:
    raft-node.ts:
      - find: if (message.term > this.term) this.#enterTerm(message.term);
        put: |-
          const isWorse = message.type === 'request-vote' && isBehind(message, this.#log);
          if (message.term > this.term && !isWorse) this.#enterTerm(message.term);

keeps-its-ballot-in-a-shared-variable:
  stage: restart
  test: comes back like new if it crashes before anything was worth remembering
  belief: A variable outside of the class survives the object, and is faster than a disk.
  edits:
    raft-node.ts:
      - find: |-
          const isBehind = (theirs: LogEnd, own: LogEnd): boolean =>
            theirs.lastLogTerm === own.lastLogTerm
              ? theirs.lastLogIndex < own.lastLogIndex
              : theirs.lastLogTerm < own.lastLogTerm;

          /** One member of a cluster that elects a leader (Ongaro and Ousterhout, 2014, section 5.2, figure 2). */
        put: |-
          const isBehind = (theirs: LogEnd, own: LogEnd): boolean =>
            theirs.lastLogTerm === own.lastLogTerm
              ? theirs.lastLogIndex < own.lastLogIndex
              : theirs.lastLogTerm < own.lastLogTerm;

          const ballots = new Map<string, Ballot>();

          /** One member of a cluster that elects a leader (Ongaro and Ousterhout, 2014, section 5.2, figure 2). */
      - find: Object.assign(this, this.#env.storage.get<Ballot>('ballot'));
        put: Object.assign(this, ballots.get(this.#env.id));
      - find: |-
          this.#env.storage.set('ballot', ballot);
          this.#env.storage.sync();
        put: ballots.set(this.#env.id, ballot);

keeps-its-vote-in-new-terms:
  stage: vote
  test: votes anew in every new term
  belief: A vote is a promise and is kept.
  edits:
    raft-node.ts:
      - find: 'this.#cast({ term, votedFor: null });'
        put: 'this.#cast({ term, votedFor: this.votedFor });'

leader-answers-with-heartbeat:
  stage: lead
  test: as a leader, sends no extra heartbeat for a late request, nor when a late heartbeat is refused
  belief: A late candidate has to hear of the leader at once.
  edits:
    raft-node.ts:
      - find: "this.#env.send(candidate, { type: 'vote', term: this.term, granted });"
        put: |-
          this.#env.send(candidate, { type: 'vote', term: this.term, granted });
          if (this.role === 'leader' && request.term < this.term) this.#env.send(candidate, { type: 'append', term: this.term });

leads-a-moment-later:
  stage: lead
  test: 'wins, or does not, before anything else happens in the same ms'
  belief: 'Between the last vote and a timer of 0 ms nothing can happen.'
  edits:
    raft-node.ts:
      - find: "if (name === 'heartbeat') this.#sendHeartbeats();"
        put: |-
          if (name === 'won') this.#becomeLeader();
          else if (name === 'heartbeat') this.#sendHeartbeats();
      - find: 'if (this.#votes.size > clusterSize / 2) this.#becomeLeader();'
        put: |-
          if (this.#votes.size === Math.floor(clusterSize / 2) + 1)
            if (clusterSize === 1) this.#becomeLeader();
            else this.#env.setTimer('won', 0);

leads-on-after-a-crash:
  stage: restart
  test: comes back as a follower if it was the leader, and sends no heartbeats
  belief: It was elected for this term, and this term is not over.
  edits:
    raft-node.ts:
      - find: |-
          Object.assign(this, this.#env.storage.get<Ballot>('ballot'));
          this.#awaitLeader();
        put: |-
          Object.assign(this, this.#env.storage.get<Ballot>('ballot'));
          if (this.#env.storage.get('leads') === this.term && this.term > 0) this.#becomeLeader();
          else this.#awaitLeader();
      - find: this.role = 'leader';
        put: |-
          this.role = 'leader';
          this.#env.storage.set('leads', this.term);
          this.#env.storage.sync();

log-end-as-one-number:
  stage: vote
  test: compares logs by term and then by index, however high both are
  belief: Term and index fit into one number.
  edits:
    raft-node.ts:
      - find: |-
          theirs.lastLogTerm === own.lastLogTerm
            ? theirs.lastLogIndex < own.lastLogIndex
            : theirs.lastLogTerm < own.lastLogTerm;
        put: theirs.lastLogTerm * 2 ** 32 + theirs.lastLogIndex < own.lastLogTerm * 2 ** 32 + own.lastLogIndex;

log-lost-in-a-crash:
  stage: restart
  test: 'does after a crash what it did before: refuses worse logs, tells where its own ends, wins, leads and is deposed'
  belief: 'Everything begins in start: that is where a node looks at its log.'
  edits:
    raft-node.ts:
      - find: 'readonly #log: LogEnd;'
        put: |-
          #log: LogEnd = { lastLogIndex: 0, lastLogTerm: 0 };
          readonly #given: LogEnd;
      - find: this.#log = log;
        put: this.#given = log;
      - find: |-
          start(): void {
            this.#awaitLeader();
        put: |-
          start(): void {
            this.#log = this.#given;
            this.#awaitLeader();

makes-its-own-random-numbers:
  stage: stand
  test: 'takes its random numbers from env.random: the same seed, the same waits'
  belief: One good generator for the whole program is enough.
  edits:
    raft-node.ts:
      - find: import type { Env } from 'lockstep/kit';
        put: |-
          import { random, type Env } from 'lockstep/kit';

          const luck = random(7);
      - find: this.#env.setTimer('election', this.#env.random.int(ELECTION_MS, 2 * ELECTION_MS - 1));
        put: this.#env.setTimer('election', luck.int(ELECTION_MS, 2 * ELECTION_MS - 1));

needs-only-a-later-term-or-a-longer-log:
  stage: vote
  test: refuses a candidate whose log is longer but ends with an earlier term
  belief: A log is up to date if its term or its index is as high.
  edits:
    raft-node.ts:
      - find: |-
          theirs.lastLogTerm === own.lastLogTerm
            ? theirs.lastLogIndex < own.lastLogIndex
            : theirs.lastLogTerm < own.lastLogTerm;
        put: theirs.lastLogIndex < own.lastLogIndex && theirs.lastLogTerm < own.lastLogTerm;

never-grants-again:
  stage: vote
  test: grants its vote again to the candidate that has it, if that one asks again
  belief: 'Who has voted has voted: every further request is refused.'
  edits:
    raft-node.ts:
      - find: const isFree = this.votedFor === null || this.votedFor === candidate;
        put: const isFree = this.votedFor === null;

never-leads-alone:
  stage: lead
  test: leads a cluster of one by its own vote, as soon as it stands, and says nothing
  belief: Votes are counted when they arrive.
  edits:
    raft-node.ts:
      - find: this.#addVote(id);
        put: this.#votes.add(id);

never-syncs:
  stage: restart
  test: 'comes back with its term and its vote: refuses others, and grants it again to whom it has given it'
  belief: What is written is on the disk.
  edits:
    raft-node.ts:
      - find: this.#env.storage.sync();
        put: ''

never-yields:
  stage: lead
  test: as a candidate, yields to the leader of its own term, and does not get its vote back
  belief: 'Two candidates of one term are equals: neither gives way.'
  edits:
    raft-node.ts:
      - find: const success = term === this.term;
        put: const success = term === this.term && this.role === 'follower';

new-term-after-a-crash:
  stage: restart
  test: 'comes back with its term and its vote: refuses others, and grants it again to whom it has given it'
  belief: 'After a crash a new term is safer than the old one.'
  edits:
    raft-node.ts:
      - find: "Object.assign(this, this.#env.storage.get<Ballot>('ballot'));"
        put: |-
          Object.assign(this, this.#env.storage.get<Ballot>('ballot'));
          if (this.term > 0) this.#cast({ term: this.term + 1, votedFor: null });

no-election-timer-after-a-crash:
  stage: restart
  test: waits 150 to 299 ms for a leader when it comes back, and then stands in the next term
  belief: Timers go on while a node is down.
  edits:
    raft-node.ts:
      - find: |-
          Object.assign(this, this.#env.storage.get<Ballot>('ballot'));
          this.#awaitLeader();
        put: Object.assign(this, this.#env.storage.get<Ballot>('ballot'));

no-election-timer-when-deposed:
  stage: lead
  test: as a leader deposed by a candidate that it refuses, waits anew as well
  belief: Every node has a timer for elections from the beginning.
  edits:
    raft-node.ts:
      - find: |-
          this.#env.clearTimer('heartbeat');
          this.#awaitLeader();
        put: this.#env.clearTimer('heartbeat');

old-vote-on-disk:
  stage: restart
  test: remembers the term that it has learned from a heartbeat, and that its vote in it is still free
  belief: A new term changes the term; there is nothing to write about votes.
  edits:
    raft-node.ts:
      - find: 'this.#cast({ term, votedFor: null });'
        put: |-
          const before = this.votedFor;
          this.#cast({ term, votedFor: before });
          this.votedFor = null;

old-vote-replaces-new:
  stage: lead
  test: counts a vote though one of the same voter from an earlier term comes before or after it
  belief: The answers of one voter arrive in order.
  edits:
    raft-node.ts:
      - find: if (this.role === 'candidate' && term === this.term && granted) this.#addVote(voter);
        put: |-
          if (this.role === 'candidate' && term === this.term && granted) this.#addVote(voter);
          if (term < this.term) this.#votes.delete(voter);

one-timer-for-both:
  stage: lead
  test: as a leader deposed by a refusal of a vote, sends no more heartbeats, and stands again after 150 to 299 ms
  belief: 'One timer is enough: when it fires, the role says what to do.'
  edits:
    raft-node.ts:
      - find: |-
          timer(name: string): void {
            if (name === 'heartbeat') this.#sendHeartbeats();
        put: |-
          timer(): void {
            if (this.role === 'leader') this.#sendHeartbeats();
      - find: this.#env.clearTimer('election');
        put: ''
      - find: this.#env.setTimer('heartbeat', HEARTBEAT_MS);
        put: this.#env.setTimer('election', HEARTBEAT_MS);
      - find: |-
          this.#env.clearTimer('heartbeat');
          this.#awaitLeader();
        put: ''

own-vote-not-saved:
  stage: restart
  test: remembers that it stood itself, and does not count votes that were for what it was before
  belief: Only promises to others must be kept.
  edits:
    raft-node.ts:
      - find: 'this.#cast({ term: this.term + 1, votedFor: id });'
        put: |-
          this.term += 1;
          this.votedFor = id;
          this.#env.storage.set('ballot', { term: this.term, votedFor: null });
          this.#env.storage.sync();

refusal-forgets-leader:
  stage: lead
  test: still knows its leader after it has refused late requests
  belief: If somebody asks for votes, the leader is gone.
  edits:
    raft-node.ts:
      - find: const granted = request.term === this.term && isFree && !isBehind(request, this.#log);
        put: |-
          const granted = request.term === this.term && isFree && !isBehind(request, this.#log);
          if (!granted && request.term === this.term && this.role === 'follower') this.leader = null;

refusal-spends-the-vote:
  stage: vote
  test: still has its vote after a refusal, for a better candidate of the same term
  belief: The first who asks in a term decides it, one way or the other.
  edits:
    raft-node.ts:
      - find: const granted = request.term === this.term && isFree && !isBehind(request, this.#log);
        put: |-
          const granted = request.term === this.term && isFree && !isBehind(request, this.#log);
          if (request.term === this.term && isFree) this.#cast({ term: this.term, votedFor: candidate });

refusal-takes-vote-back:
  stage: lead
  test: counts a vote though a refusal of the same voter and term comes before or after it
  belief: The last answer of a voter is the one that counts.
  edits:
    raft-node.ts:
      - find: if (this.role === 'candidate' && term === this.term && granted) this.#addVote(voter);
        put: |-
          if (this.role === 'candidate' && term === this.term && granted) this.#addVote(voter);
          if (term === this.term && !granted) this.#votes.delete(voter);

refuses-logs-as-good-as-its-own:
  stage: vote
  test: votes for a candidate of a higher term, and follows it into that term
  belief: A vote goes to somebody who knows more than oneself.
  edits:
    raft-node.ts:
      - find: '? theirs.lastLogIndex < own.lastLogIndex'
        put: '? theirs.lastLogIndex <= own.lastLogIndex'

refuses-others-as-a-candidate:
  stage: vote
  test: as a candidate, gives up and votes for a candidate of a higher term
  belief: A candidate stands until it wins or its time is up.
  edits:
    raft-node.ts:
      - find: 'receive(from: string, message: Message): void {'
        put: |-
          receive(from: string, message: Message): void {
            if (this.role === 'candidate' && message.type === 'request-vote')
              return this.#env.send(from, { type: 'vote', term: this.term, granted: false });

refuses-votes-while-it-has-a-leader:
  stage: lead
  test: still gives its vote, if it is free, in a term whose leader it knows
  belief: Who follows a leader has no vote to give until that leader is gone.
  edits:
    raft-node.ts:
      - find: const isFree = this.votedFor === null || this.votedFor === candidate;
        put: const isFree = this.leader === null && (this.votedFor === null || this.votedFor === candidate);

remembers-old-leaders:
  stage: lead
  test: knows no leader when it joins a new term or stands itself
  belief: The last known leader is better than none.
  edits:
    raft-node.ts:
      - find: |-
          this.role = 'follower';
          this.leader = null;
        put: this.role = 'follower';

repeats-its-first-answer:
  stage: vote
  test: 'answers with the term that it is in, also in its own next election'
  belief: 'The same request deserves the same answer, so answers are kept.'
  edits:
    raft-node.ts:
      - find: 'constructor(env: Env, log: LogEnd = { lastLogIndex: 0, lastLogTerm: 0 }) {'
        put: |-
          readonly #answers = new Map<string, Vote>();

          constructor(env: Env, log: LogEnd = { lastLogIndex: 0, lastLogTerm: 0 }) {
      - find: 'const isFree = this.votedFor === null || this.votedFor === candidate;'
        put: |-
          const known = this.#answers.get(`${candidate} in ${request.term}`);
          if (known?.granted) this.#awaitLeader();
          if (known) return this.#env.send(candidate, known);
          const isFree = this.votedFor === null || this.votedFor === candidate;
      - find: "this.#env.send(candidate, { type: 'vote', term: this.term, granted });"
        put: |-
          const answer: Vote = { type: 'vote', term: this.term, granted };
          this.#answers.set(`${candidate} in ${request.term}`, answer);
          this.#env.send(candidate, answer);

resigns-after-a-pause:
  stage: lead
  test: 'leads on after its machine stood still for 2 s'
  belief: 'Who has slept for longer than an election takes is no leader any more.'
  edits:
    raft-node.ts:
      - find: 'constructor(env: Env, log: LogEnd = { lastLogIndex: 0, lastLogTerm: 0 }) {'
        put: |-
          #lastRound = 0;

          constructor(env: Env, log: LogEnd = { lastLogIndex: 0, lastLogTerm: 0 }) {
      - find: "if (name === 'heartbeat') this.#sendHeartbeats();"
        put: |-
          if (name === 'heartbeat' && this.#env.now() > this.#lastRound + 300) {
            this.role = 'follower';
            this.leader = null;
            this.#awaitLeader();
          } else if (name === 'heartbeat') this.#sendHeartbeats();
      - find: "this.#env.setTimer('heartbeat', HEARTBEAT_MS);"
        put: |-
          this.#lastRound = this.#env.now();
          this.#env.setTimer('heartbeat', HEARTBEAT_MS);

resigns-without-answers:
  stage: lead
  test: 'leads a cluster of 3 on, with a heartbeat every 50 ms, though nobody answers for 20 s'
  belief: 'A leader that a majority has not answered for a second is cut off, and should step down.'
  edits:
    raft-node.ts:
      - find: 'constructor(env: Env, log: LogEnd = { lastLogIndex: 0, lastLogTerm: 0 }) {'
        put: |-
          #lastAnswer = 0;

          constructor(env: Env, log: LogEnd = { lastLogIndex: 0, lastLogTerm: 0 }) {
      - find: "if (name === 'heartbeat') this.#sendHeartbeats();"
        put: |-
          if (name === 'heartbeat' && this.#env.now() > this.#lastAnswer + 1_000) {
            this.role = 'follower';
            this.leader = null;
            this.#awaitLeader();
          } else if (name === 'heartbeat') this.#sendHeartbeats();
      - find: 'return; // All that matters in it is a higher term.'
        put: |-
          this.#lastAnswer = this.#env.now();
          return;
      - find: "this.#env.clearTimer('election');"
        put: |-
          this.#lastAnswer = this.#env.now();
          this.#env.clearTimer('election');

saves-everything-always:
  stage: restart
  test: writes nothing for a heartbeat in a term that it is in, nor for its answer
  belief: Better once too often than once too rarely.
  edits:
    raft-node.ts:
      - find: if (message.term > this.term) this.#enterTerm(message.term);
        put: |-
          if (message.term > this.term) this.#enterTerm(message.term);
          this.#cast({ term: this.term, votedFor: this.votedFor });

saves-votes-only:
  stage: restart
  test: remembers the term that it has learned from a heartbeat, and that its vote in it is still free
  belief: 'Only a vote is worth a write: the term comes with the next message.'
  edits:
    raft-node.ts:
      - find: 'this.#cast({ term, votedFor: null });'
        put: 'Object.assign(this, { term, votedFor: null });'

second-grant-without-a-wait:
  stage: vote
  test: waits anew as well when it grants the same vote again
  belief: 'A repeated request is old news: there is nothing to do but to answer it.'
  edits:
    raft-node.ts:
      - find: |-
          this.#cast({ term: this.term, votedFor: candidate });
          this.#awaitLeader();
        put: |-
          if (this.votedFor === null) this.#awaitLeader();
          this.#cast({ term: this.term, votedFor: candidate });

sends-heartbeats-for-every-vote:
  stage: lead
  test: does nothing about votes that come when it leads already
  belief: Each vote above the majority confirms the leader once more.
  edits:
    raft-node.ts:
      - find: if (this.role === 'candidate' && term === this.term && granted) this.#addVote(voter);
        put: if (this.role !== 'follower' && term === this.term && granted) this.#addVote(voter);

sends-heartbeats-when-deposed:
  stage: lead
  test: as a leader deposed by a request for a vote, sends no more heartbeats, and stands again after 150 to 299 ms
  belief: A timer that was set will stop by itself.
  edits:
    raft-node.ts:
      - find: this.#env.clearTimer('heartbeat');
        put: ''

stands-at-once:
  stage: stand
  test: begins as a follower in term 0, has voted for nobody, knows no leader, and says nothing
  belief: There can be no leader yet when the cluster begins, so there is nothing to wait for.
  edits:
    raft-node.ts:
      - find: |-
          start(): void {
            this.#awaitLeader();
        put: |-
          start(): void {
            this.#standForElection();

stands-in-the-same-term:
  stage: stand
  test: stands again, in a new term, if nobody answers
  belief: It is the same election as long as nobody has won it.
  edits:
    raft-node.ts:
      - find: 'this.#cast({ term: this.term + 1, votedFor: id });'
        put: 'this.#cast({ term: this.votedFor === id ? this.term : this.term + 1, votedFor: id });'

stands-on-after-a-crash:
  stage: restart
  test: remembers that it stood itself, and does not count votes that were for what it was before
  belief: It stood when it crashed, so it still does.
  edits:
    raft-node.ts:
      - find: Object.assign(this, this.#env.storage.get<Ballot>('ballot'));
        put: |-
          Object.assign(this, this.#env.storage.get<Ballot>('ballot'));
          if (this.votedFor === this.#env.id) this.role = 'candidate';

stands-only-once:
  stage: stand
  test: stands again, in a new term, if nobody answers
  belief: Who has asked for votes waits for the answers.
  edits:
    raft-node.ts:
      - find: |-
          this.#votes.clear();
          this.#awaitLeader();
        put: this.#votes.clear();

term-stored-in-32-bits:
  stage: restart
  test: comes back with its term, however high that is
  belief: A term fits into 32 bits.
  edits:
    raft-node.ts:
      - find: this.#env.storage.set('ballot', ballot);
        put: "this.#env.storage.set('ballot', { ...ballot, term: ballot.term >>> 0 });"

voter-found-by-substring:
  stage: lead
  test: tells all voters of a cluster of 67 apart, also n2 from n20
  belief: No name is a part of another.
  edits:
    raft-node.ts:
      - find: this.#votes.add(voter);
        put: if (![...this.#votes].join().includes(voter)) this.#votes.add(voter);

votes-for-a-leader:
  stage: vote
  test: votes for a candidate of a higher term, and follows it into that term
  belief: The one it votes for is its leader from now on.
  edits:
    raft-node.ts:
      - find: 'this.#cast({ term: this.term, votedFor: candidate });'
        put: |-
          this.#cast({ term: this.term, votedFor: candidate });
          this.leader = candidate;

votes-in-32-bits:
  stage: lead
  test: tells all voters of a cluster of 67 apart, also n2 from n20
  belief: A number has a bit for every voter.
  edits:
    raft-node.ts:
      - find: this.#votes.add(voter);
        put: this.#votes.add(String(1 << (this.#env.peers.indexOf(voter) + 1)));

votes-twice:
  stage: vote
  test: refuses a second candidate of a term in which it has voted
  belief: A request with the current term and a good log deserves a vote.
  edits:
    raft-node.ts:
      - find: const isFree = this.votedFor === null || this.votedFor === candidate;
        put: const isFree = this.role === 'follower';

waits-anew-for-any-message:
  stage: vote
  test: does not wait any longer when it refuses a lower term
  belief: 'Whoever is heard is alive: the network works, and nobody needs to stand.'
  edits:
    raft-node.ts:
      - find: if (message.term > this.term) this.#enterTerm(message.term);
        put: |-
          if (message.term > this.term) this.#enterTerm(message.term);
          if (this.role !== 'leader') this.#awaitLeader();

waits-anew-for-new-terms:
  stage: vote
  test: does not wait any longer when it refuses a higher term for its log
  belief: To become a follower means to begin to wait.
  edits:
    raft-node.ts:
      - find: |-
          if (this.role === 'leader') {
            this.#env.clearTimer('heartbeat');
            this.#awaitLeader();
          }
        put: |-
          this.#env.clearTimer('heartbeat');
          this.#awaitLeader();

waits-anew-for-old-heartbeats:
  stage: lead
  test: does not wait any longer for a heartbeat of a lower term
  belief: Any heartbeat says that somebody leads.
  edits:
    raft-node.ts:
      - find: const success = term === this.term;
        put: |-
          const success = term === this.term;
          if (this.role === 'follower') this.#awaitLeader();

waits-for-the-slowest:
  stage: lead
  test: sends each of the others one heartbeat every 50 ms, whether they answer or not
  belief: The next heartbeat goes out when all have answered the last one.
  edits:
    raft-node.ts:
      - find: 'readonly #votes = new Set<string>();'
        put: |-
          readonly #votes = new Set<string>();
          readonly #answered = new Set<string>();
      - find: if (name === 'heartbeat') this.#sendHeartbeats();
        put: |-
          if (name === 'heartbeat' && this.#answered.size < this.#env.peers.length)
            this.#env.setTimer(name, HEARTBEAT_MS);
          else if (name === 'heartbeat') this.#sendHeartbeats();
      - find: return; // All that matters in it is a higher term.
        put: |-
          this.#answered.add(from);
          return;
      - find: '#sendHeartbeats(): void {'
        put: |-
          #sendHeartbeats(): void {
            this.#answered.clear();

waits-up-to-300-ms:
  stage: stand
  test: draws a new wait from 150 to 299 ms for every election, and never gives up
  belief: From 150 to 300 is what 150 to 299 means.
  edits:
    raft-node.ts:
      - find: this.#env.setTimer('election', this.#env.random.int(ELECTION_MS, 2 * ELECTION_MS - 1));
        put: this.#env.setTimer('election', this.#env.random.int(ELECTION_MS, 2 * ELECTION_MS));

writes-its-vote-before-the-term:
  stage: restart
  test: keeps its word when it votes in one term, and is asked in the one before again, wherever a crash strikes
  belief: 'Two values, two keys: in which order they are written does not matter.'
  edits:
    raft-node.ts:
      - find: Object.assign(this, this.#env.storage.get<Ballot>('ballot'));
        put: |-
          this.term = this.#env.storage.get<number>('term') ?? 0;
          this.votedFor = this.#env.storage.get<string | null>('votedFor') ?? null;
      - find: this.#env.storage.set('ballot', ballot);
        put: |-
          this.#env.storage.set('votedFor', ballot.votedFor);
          this.#env.storage.set('term', ballot.term);

writes-nothing-when-alone:
  stage: restart
  test: remembers the term that it led alone, in a cluster of one
  belief: 'A node without peers has promised nothing to anyone: there is nothing to write down.'
  edits:
    raft-node.ts:
      - find: |-
          Object.assign(this, ballot);
          this.#env.storage.set('ballot', ballot);
        put: |-
          Object.assign(this, ballot);
          if (this.#env.peers.length === 0) return;
          this.#env.storage.set('ballot', ballot);

drops-copies-of-one-ms:
  stage: vote
  test: 'answers each copy of a request, also of those that arrive in the same ms'
  belief: 'The same message twice in one ms needs one answer.'
  edits:
    raft-node.ts:
      - find: 'readonly #env: Env;'
        put: |-
          readonly #env: Env;
          #last = '';
      - find: 'if (message.term > this.term) this.#enterTerm(message.term);'
        put: |-
          const seen = JSON.stringify([from, message, this.#env.now()]);
          if (seen === this.#last) return;
          this.#last = seen;
          if (message.term > this.term) this.#enterTerm(message.term);

repeats-its-refusals:
  stage: vote
  test: 'answers a late copy of a request with the term that it is in now, not as it did the first time'
  belief: 'A request that was refused once gets the same answer again.'
  edits:
    raft-node.ts:
      - find: 'readonly #env: Env;'
        put: |-
          readonly #env: Env;
          readonly #refusals = new Map<string, Vote>();
      - find: 'const isFree = this.votedFor === null || this.votedFor === candidate;'
        put: |-
          const asked = `${candidate} ${request.term}`;
          const refusal = this.#refusals.get(asked);
          if (refusal) return this.#env.send(candidate, refusal);
          const isFree = this.votedFor === null || this.votedFor === candidate;
      - find: "this.#env.send(candidate, { type: 'vote', term: this.term, granted });"
        put: |-
          if (!granted) this.#refusals.set(asked, { type: 'vote', term: this.term, granted });
          this.#env.send(candidate, { type: 'vote', term: this.term, granted });

votes-for-a-host:
  stage: vote
  test: 'refuses a second candidate whose name differs from the first only in port, host, case or length'
  belief: 'A candidate is known by its host: ports change.'
  edits:
    raft-node.ts:
      - find: 'this.votedFor === candidate'
        put: "this.votedFor.split(':')[0] === candidate.split(':')[0]"

refuses-for-good:
  stage: vote
  test: 'votes in a new term for a candidate that it has refused before'
  belief: 'Who was refused once need not be looked at again.'
  edits:
    raft-node.ts:
      - find: 'readonly #env: Env;'
        put: |-
          readonly #env: Env;
          readonly #refused = new Set<string>();
      - find: 'const isFree = this.votedFor === null || this.votedFor === candidate;'
        put: |-
          const isOwn = this.votedFor === null || this.votedFor === candidate;
          if (!isOwn && request.term === this.term) this.#refused.add(candidate);
          const isFree = isOwn && !this.#refused.has(candidate);

sets-its-timer-once-a-ms:
  stage: lead
  test: 'waits anew when it stands, wins and is deposed, all in one ms'
  belief: 'A timer that was set in this ms need not be set again.'
  edits:
    raft-node.ts:
      - find: 'readonly #env: Env;'
        put: |-
          readonly #env: Env;
          #setAt = -1;
      - find: "this.#env.setTimer('election', this.#env.random.int(ELECTION_MS, 2 * ELECTION_MS - 1));"
        put: |-
          if (this.#setAt === this.#env.now()) return;
          this.#setAt = this.#env.now();
          this.#env.setTimer('election', this.#env.random.int(ELECTION_MS, 2 * ELECTION_MS - 1));

takes-answers-for-votes:
  stage: lead
  test: 'does not take late answers to its heartbeats for votes'
  belief: 'Who accepts its heartbeat is on its side.'
  edits:
    raft-node.ts:
      - find: 'return; // All that matters in it is a higher term.'
        put: |-
          if (this.role === 'candidate' && message.success) this.#addVote(from);
          return;

late-heartbeat-delays-its-own:
  stage: lead
  test: 'as a leader, sends its next heartbeat on time though a late one of an old leader arrives'
  belief: 'After a heartbeat, each role sets its timer anew.'
  edits:
    raft-node.ts:
      - find: "this.#env.send(leader, { type: 'append-reply', term: this.term, success });"
        put: |-
          this.#env.send(leader, { type: 'append-reply', term: this.term, success });
          if (this.role === 'leader') this.#env.setTimer('heartbeat', HEARTBEAT_MS);

votes-grow-old:
  stage: lead
  test: 'counts a vote that comes in the last ms of its election'
  belief: 'A vote that takes longer than the shortest wait is out of date.'
  edits:
    raft-node.ts:
      - find: 'readonly #env: Env;'
        put: |-
          readonly #env: Env;
          #stoodAt = 0;
      - find: 'this.#votes.clear();'
        put: |-
          this.#votes.clear();
          this.#stoodAt = this.#env.now();
      - find: "if (this.role === 'candidate' && term === this.term && granted) this.#addVote(voter);"
        put: |-
          if (this.#env.now() > this.#stoodAt + ELECTION_MS) return;
          if (this.role === 'candidate' && term === this.term && granted) this.#addVote(voter);

stands-only-in-silence:
  stage: lead
  test: 'stands on time though late messages arrive just before the timer fires'
  belief: 'While messages are coming in, it is too early for an election.'
  edits:
    raft-node.ts:
      - find: 'readonly #env: Env;'
        put: |-
          readonly #env: Env;
          #heardAt = -Infinity;
      - find: 'if (message.term > this.term) this.#enterTerm(message.term);'
        put: |-
          this.#heardAt = this.#env.now();
          if (message.term > this.term) this.#enterTerm(message.term);
      - find: 'else this.#standForElection();'
        put: |-
          else if (this.#env.now() < this.#heardAt + 10) this.#awaitLeader();
          else this.#standForElection();

leads-on-while-answered:
  stage: lead
  test: 'as a leader, gives way to a candidate of a higher term though a majority has just answered its heartbeat'
  belief: 'A leader that has just been answered need not listen to candidates.'
  edits:
    raft-node.ts:
      - find: 'readonly #env: Env;'
        put: |-
          readonly #env: Env;
          #answeredAt = -Infinity;
      - find: 'if (message.term > this.term) this.#enterTerm(message.term);'
        put: |-
          const isBacked = this.role === 'leader' && this.#env.now() < this.#answeredAt + ELECTION_MS;
          if (isBacked && message.type === 'request-vote')
            return this.#env.send(from, { type: 'vote', term: this.term, granted: false });
          if (message.term > this.term) this.#enterTerm(message.term);
      - find: 'return; // All that matters in it is a higher term.'
        put: |-
          if (message.success) this.#answeredAt = this.#env.now();
          return;

syncs-one-vote-a-ms:
  stage: restart
  test: 'comes back with the last of several terms and votes of one ms'
  belief: 'One sync serves all votes of a ms.'
  edits:
    raft-node.ts:
      - find: 'readonly #env: Env;'
        put: |-
          readonly #env: Env;
          #syncedAt = -1;
      - find: 'this.#env.storage.sync();'
        put: |-
          if (ballot.votedFor !== null) {
            if (this.#syncedAt === this.#env.now()) return;
            this.#syncedAt = this.#env.now();
          }
          this.#env.storage.sync();

stores-its-leader-with-a-vote:
  stage: restart
  test: 'comes back knowing no leader, though it knew one when it voted'
  belief: 'What is known at the time of a write may as well be written.'
  edits:
    raft-node.ts:
      - find: "set('ballot', ballot)"
        put: "set('ballot', { ...ballot, leader: this.leader })"

writes-at-each-refused-heartbeat:
  stage: restart
  test: 'writes nothing for late heartbeats, nor for late or refusing answers to its own, whatever its role'
  belief: 'A heartbeat that was refused means that the term has changed.'
  edits:
    raft-node.ts:
      - find: 'return; // All that matters in it is a higher term.'
        put: |-
          if (!message.success) this.#cast({ term: this.term, votedFor: this.votedFor });
          return;

candidate-names-normalised:
  stage: restart
  test: keeps its vote for exactly one of many similar names, across a crash
  belief: Names that look the same are one node.
  edits:
    raft-node.ts:
      - find: this.votedFor === candidate
        put: this.votedFor.normalize() === candidate.normalize()

voter-names-trimmed:
  stage: restart
  test: counts the vote of each of many similar names, after a crash as well
  belief: Spaces around a name mean nothing.
  edits:
    raft-node.ts:
      - find: this.#votes.add(voter);
        put: this.#votes.add(voter.trim());

voters-in-a-plain-object:
  stage: restart
  test: counts the vote of each of many similar names, after a crash as well
  belief: An empty object has no names in it.
  edits:
    raft-node.ts:
      - find: this.#votes.add(voter);
        put: if (!(voter in Object.fromEntries([...this.#votes].map((name) => [name, true])))) this.#votes.add(voter);

stores-a-normalised-vote:
  stage: restart
  test: keeps its vote for exactly one of many similar names, across a crash
  belief: Names are stored in one Unicode normal form.
  edits:
    raft-node.ts:
      - find: set('ballot', ballot)
        put: "set('ballot', { ...ballot, votedFor: ballot.votedFor?.normalize() ?? null })"
