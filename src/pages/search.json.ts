import { readSearchRecords } from '../loaders/search-records.ts';

/** What the search looks through, in the reader's browser. */
export const GET = async (): Promise<Response> => Response.json(await readSearchRecords());
