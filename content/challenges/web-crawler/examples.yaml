seed: { url: 'https://shop.example/' }
page: { url: 'https://shop.example/' }
