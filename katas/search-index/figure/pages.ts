/** A help page of a shop. */
export interface Page {
  readonly id: string;
  readonly text: string;
}

/** The pages of each of three shards, partitioned by subject rather than at random. */
export const pagesByShard: readonly (readonly Page[])[] = [
  [
    { id: 'A', text: 'Refund for an order' },
    { id: 'B', text: 'When does a refund arrive?' },
    { id: 'C', text: 'No refund after 30 days' },
    { id: 'D', text: 'Refund of a gift card' },
  ],
  [
    { id: 'E', text: 'Buy a gift card' },
    { id: 'F', text: 'Card refused when buying a gift' },
    { id: 'G', text: 'A lost card: block the card' },
    { id: 'H', text: 'Pay by card or invoice, and get a refund to the card' },
  ],
  [
    { id: 'I', text: 'The order is late' },
    { id: 'J', text: 'Change an order' },
    { id: 'K', text: 'Order a gift for a friend' },
    { id: 'L', text: 'Refund for a late order' },
  ],
];
