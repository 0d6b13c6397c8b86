recordSale: { saleId: sale-1, category: books, product: atlas, quantity: 2 }
unitsSold: { category: books, product: atlas }
bestSellers: { category: books }
