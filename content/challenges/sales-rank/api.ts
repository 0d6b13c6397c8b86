export interface Api {
  /**
   * Records that `quantity` units of a product were sold. The checkout may send a sale again, with the same `saleId`
   * and the same values: up to an hour later, or while the first request is still running. IDs can be any text, and
   * `quantity` is from 1 to 10,000.
   */
  recordSale(input: { saleId: string; category: string; product: string; quantity: number }): Promise<void>;
  /** How many units of a product have been sold: 0 if it has no sales. */
  unitsSold(input: { category: string; product: string }): Promise<number>;
  /**
   * The ten products of a category that have sold the most units, the highest count first. Ties may be in any order.
   * The categories are `books`, `games`, `garden`, `music` and `toys`.
   */
  bestSellers(input: { category: string }): Promise<{ product: string; units: number }[]>;
}
