addSection: { event: concert, section: A1 }
hold: { event: concert, section: A1, order: order-1, seats: [1, 2] }
checkout: { event: concert, section: A1, order: order-1, seats: [1, 2], card: card-1 }
seatMap: { event: concert, section: A1 }
