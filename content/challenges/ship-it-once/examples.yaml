place: { order: order-1, item: lamp }
itemOf: { order: order-1 }
