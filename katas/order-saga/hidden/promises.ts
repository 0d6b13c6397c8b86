import { it } from 'vitest';
import { to } from './lines';
import { shop, withService } from './service-lab';

it(
  'answers a message that comes again, and acts on it once',
  withService(
    'The shop repeats because the answer was lost. It needs that answer, and no second unit.',
    (open) => {
      for (const free of [2, 5]) {
        const lab = open(free);
        for (const order of [1, 1, 2, 2, 1]) lab.answers('prepare', order, 'yes');
        lab.shows(free - 2, 2, 0);
        for (const order of [1, 1]) lab.answers('commit', order, 'ack');
        lab.shows(free - 2, 1, 1);
        for (const order of [2, 2]) lab.answers('abort', order, 'ack');
        lab.shows(free - 1, 0, 1);
      }
    },
  ),
);

it(
  'holds nothing for a prepare that comes after the decision',
  withService(
    'The shop has its ack, and is finished with this order. That also holds if the abort overtook the first prepare.',
    (open) => {
      const lab = open(3);
      lab.answers('prepare', 1, 'yes');
      lab.answers('commit', 1, 'ack');
      lab.answers('prepare', 2, 'yes');
      lab.answers('abort', 2, 'ack');
      lab.answers('abort', 3, 'ack');
      for (const ms of [0, 70_000]) {
        lab.wait(ms);
        lab.answers('prepare', 1, 'yes');
        lab.answers('prepare', 2, 'no');
        lab.answers('prepare', 3, 'no');
        lab.shows(2, 0, 1);
        lab.repeats([]);
      }
    },
  ),
);

it(
  'stays with a no when a unit has become free',
  withService(
    'With two different votes on their way, the service cannot know which one the shop goes by.',
    (open) => {
      const lab = open(1);
      lab.answers('prepare', 1, 'yes');
      lab.answers('prepare', 2, 'no');
      lab.answers('abort', 1, 'ack');
      lab.answers('prepare', 2, 'no');
      lab.shows(1, 0, 0);
    },
  ),
);

it(
  'holds and asks for as long as the shop is silent',
  withService('The others may have committed, or aborted. No length of waiting tells which.', (open) => {
    const lab = open(1);
    lab.answers('prepare', 1, 'yes');
    lab.repeats(to(shop, 'ask'), 125_000);
    lab.answers('prepare', 2, 'no');
    lab.shows(0, 1, 0);
    lab.answers('commit', 1, 'ack');
    lab.shows(0, 0, 1);
  }),
);

it(
  'asks about each order that it holds a unit for, and about no other',
  withService('A shop that has forgotten an order is reminded of it only by an ask.', (open) => {
    const lab = open(2);
    lab.answers('prepare', 1, 'yes');
    lab.answers('prepare', 2, 'yes');
    lab.answers('prepare', 3, 'no');
    lab.repeats([...to(shop, 'ask', 1), ...to(shop, 'ask', 2)]);
    lab.answers('commit', 2, 'ack');
    lab.repeats(to(shop, 'ask', 1));
    lab.answers('abort', 1, 'ack');
    lab.repeats([]);
    lab.answers('prepare', 4, 'yes');
    lab.repeats(to(shop, 'ask', 4));
  }),
);

it(
  'goes on asking, and forgets nothing, while many orders come and go',
  withService(
    'A timer that is set anew at every message never rings in a busy service. And no message is too old to arrive.',
    (open) => {
      const lab = open(2);
      lab.answers('prepare', 1, 'yes');
      const from = lab.now;
      for (let order = 2; order < 70; order++) {
        lab.answers('prepare', order, 'yes');
        lab.answers('abort', order, 'ack');
        lab.wait(10);
      }
      lab.hasRepeated(to(shop, 'ask'), from);
      lab.answers('prepare', 2, 'no');
    },
  ),
);

it(
  'goes on asking while the same prepare or a look keeps coming',
  withService(
    'What comes again must not move the timer: if it comes often enough, the timer never rings.',
    (open) => {
      const lab = open(1);
      lab.answers('prepare', 1, 'yes');
      lab.repeatsDespite(to(shop, 'ask'), () => lab.answers('prepare', 1, 'yes'));
      lab.repeatsDespite(to(shop, 'ask'), () => lab.shows(0, 1, 0));
    },
  ),
);
