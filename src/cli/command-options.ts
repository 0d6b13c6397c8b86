/** The parsed options. A command receives only those that it or its group declares. */
export interface CommandOptions {
  assignment?: string;
  scoring?: string;
  json?: boolean;
  katas?: string;
  lang?: string;
  quick?: boolean;
  skipMutants?: boolean;
  strict?: boolean;
  handlers?: boolean;
  review?: boolean;
  incident?: boolean;
  smoke?: boolean;
  whole?: boolean;
  kata?: string;
  challenge?: string;
  runs?: string;
  seed?: string;
  scenario?: string;
  out?: string;
  points?: boolean;
  shard?: string;
  roster?: string;
  groups?: string;
  overwrite?: boolean;
  attempt?: string;
  runPrograms?: boolean;
  jobs?: string;
  partial?: boolean;
  weights?: string;
  revealPrivate?: boolean;
  column?: string;
  separator?: string;
}
