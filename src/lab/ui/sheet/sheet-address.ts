import { siteAddress } from '../../../domain/address.ts';
import { fragmentOf } from '../../../figures/parts/fragment.ts';
import { commonKnobs, type CommonState } from '../knobs.ts';
import { tellSheet } from '../sheet-link.ts';
import type { Stage } from '../stage.ts';

/**
 * The URL that opens a step in the editor with the reader's current settings. `incident` counts from 1, and 0
 * means none.
 */
export function sheetAddress({ sheet, design }: Stage, state: CommonState, incident: number): string {
  const activeIncident = incident || (design.faults.length > 0 ? design.incidents.length + 1 : 0);
  const fragment = fragmentOf('sheet', commonKnobs([]), state);
  return siteAddress(`/lab/sheet/${fragment},incident=${String(activeIncident)},sheet=${tellSheet(sheet)}`);
}
