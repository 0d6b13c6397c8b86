setPrice: { product: lamp, euros: 25 }
priceOf: { product: lamp }
