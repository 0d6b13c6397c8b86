/** The columns of a ticket, in row order. Each value takes 8 bytes. */
export const columns = ['ticket', 'day', 'city', 'seat', 'price', 'paid', 'buyer', 'used'] as const;
export type Column = (typeof columns)[number];

type Ticket = Readonly<Record<Column, string>>;

export type SortOrder = 'day' | 'city';

const ticketData = `
  1 1 Bern 12A 40 card Ada yes | 2 1 Oslo 3C 60 card Bo yes | 3 1 Bern 7B 40 cash Cy no
  4 2 Rome 1A 90 card Dee yes | 5 2 Bern 9D 40 card Eli yes | 6 2 Oslo 4C 60 gift Flo no
  7 3 Bern 2B 55 card Gus yes | 8 3 Bern 8A 40 card Hal yes | 9 3 Rome 5C 90 cash Ida yes
  10 4 Bern 6B 40 card Jo no | 11 4 Oslo 3A 60 card Kim yes | 12 4 Bern 1D 55 card Lee yes
  13 5 Bern 4D 40 gift Mo no | 14 5 Oslo 9A 75 card Nia yes | 15 5 Rome 2C 90 card Oda no
  16 6 Rome 7D 90 card Pia no`;

/** Fifteen tickets in order of sale, and one that is not yet inserted. */
const allTickets: readonly Ticket[] = ticketData
  .split(/[|\n]/)
  .filter((line) => line.trim() !== '')
  .map((line) => {
    const values = line.trim().split(' ');
    return Object.fromEntries(columns.map((column, index) => [column, values[index]])) as Ticket;
  });

/** The index of the new ticket, which is last in either sort order. */
export const newTicketIndex = allTickets.length - 1;

/** The tickets sorted by day (the order of sale), or by city and then day. */
export const ticketsBy = (sort: SortOrder): readonly Ticket[] =>
  sort === 'day' ? allTickets : allTickets.toSorted((a, b) => a.city.localeCompare(b.city, 'en'));
