import { useMemo, useState } from 'preact/hooks';
import type { Design } from '../../model/design.ts';
import { titleOf } from '../results/labels.ts';
import { placeBetween } from './canvas/placement.ts';
import type { DesignEditorProps } from './editor-props.ts';
import { keyOf, type Selection } from './selection.ts';
import { callsOf, createComponent, disconnect, removeFromSheet } from './sheet/edit.ts';
import { inspectSheet, problemOf } from './sheet/inspect.ts';
import type { Positions, Sheet } from './sheet/sheet-link.ts';
import { attach, connect, insert } from './sheet/wiring.ts';
import type { Message, Editing } from './editing.ts';

interface View {
  /** The current centres of the components. */
  positions: () => Positions;
  onSelect: () => void;
}

export function useEditing(props: DesignEditorProps, { positions, onSelect }: View): Editing {
  const { sheet, onChange, effective = (written) => written, restriction: limits } = props;
  const inspection = useMemo(() => inspectSheet(effective(sheet)), [sheet, props.effective]);
  const { design } = inspection;
  const [message, announce] = useState<Message>();
  const [selected, setSelected] = useState<Selection>();
  const selection = selected && exists(design, selected) ? selected : undefined;
  const isEditable = onChange !== undefined;
  const restriction: Editing['restriction'] = {
    isFixed: (id) => !isEditable || (limits?.isFixed?.(id) ?? false),
    setting: (...where) => isEditable && (limits?.setting?.(...where) ?? true),
    callSetting: (...where) => isEditable && (limits?.callSetting?.(...where) ?? true),
    canEditCalls: (id) => isEditable && (limits?.canEditCalls?.(id) ?? true),
    check: (next) => problemOf(effective(next)) ?? limits?.check?.(next),
  };

  const reject = (reason: string): false => {
    announce({ text: `Not changed: ${reason}`, isRejection: true });
    return false;
  };
  const select: Editing['select'] = (next) => {
    setSelected(next);
    if (next) onSelect();
  };
  const apply: Editing['apply'] = (change, describe) => {
    if (!onChange) return reject('this design is read-only.');
    const next = { ...sheet, ...change };
    const callees = ({ parts }: Sheet, id: string): string => String(callsOf(parts[id]).map(({ to }) => to));
    const locked = Object.keys(sheet.parts).find(
      (id) => next.parts[id] && !restriction.canEditCalls(id) && callees(sheet, id) !== callees(next, id),
    );
    if (locked !== undefined) return reject(`the calls of ${titleOf(design, locked)} are fixed.`);
    const problem = restriction.check(next);
    if (problem !== undefined) return reject(problem);
    onChange(next);
    announce(describe && { text: describe(inspectSheet(effective(next)).design) });
    return true;
  };
  /** Wires the component `id` of `parts` into a connection. */
  const insertion = (parts: Sheet['parts'], id: string, from: string, to: string): Partial<Sheet> => {
    const wired = insert(parts, id, from, to);
    const isBetween = callsOf(wired[id]).some((call) => call.to === to);
    const others = Object.fromEntries(Object.entries(positions()).filter(([other]) => other !== id));
    return {
      parts: wired,
      layout: sheet.layout && (isBetween ? placeBetween(others, id, from, to) : others),
    };
  };

  return {
    ...inspection,
    sheet,
    isEditable,
    restriction,
    selection,
    message,
    announce,
    select,
    apply,
    add: (item, target) => {
      const { id, parts } = createComponent(sheet.parts, item);
      const over = target ? target.over : selection;
      const change: Partial<Sheet> =
        over?.to !== undefined
          ? insertion(parts, id, over.id, over.to)
          : target && !over
            ? { parts, layout: { ...positions(), [id]: target.position } }
            : { parts: attach(parts, id, over?.id), layout: sheet.layout && positions() };
      if (apply(change, (next) => `Added ${titleOf(next, id)}. ${describeWiring(next, id)}`)) select({ id });
    },
    possibleCallees: (from) =>
      Object.keys(design.parts)
        .filter((to) => to !== from && design.parts[to]?.kind !== 'clients')
        .filter((to) => limits?.check?.({ ...sheet, parts: connect(sheet.parts, from, to) }) === undefined),
    connect: (from, to) => {
      const describe = (next: Design): string => `${titleOf(next, from)} now calls ${titleOf(next, to)}.`;
      if (apply({ parts: connect(sheet.parts, from, to) }, describe)) select({ id: from, to });
    },
    move: (id, { position, over }) => {
      if (over?.to === undefined) apply({ layout: { ...positions(), [id]: position } });
      else apply(insertion(sheet.parts, id, over.id, over.to), (next) => describeWiring(next, id));
    },
    remove: ({ id, to }) => {
      const name = titleOf(design, id);
      if (to !== undefined) {
        const text = `${name} no longer calls ${titleOf(design, to)}.`;
        if (apply({ parts: disconnect(sheet.parts, id, to) }, () => text)) setSelected({ id });
      } else if (isEditable && restriction.isFixed(id)) reject(`${name} cannot be removed.`);
      else apply(removeFromSheet(sheet, id), () => `Removed ${name}.`);
    },
  };
}

const exists = ({ parts }: Design, selection: Selection): boolean =>
  Object.entries(parts).some(([id, { calls }]) =>
    [{ id }, ...calls.map(({ to }) => ({ id, to }))].some((each) => keyOf(each) === keyOf(selection)),
  );

function describeWiring(design: Design, id: string): string {
  const names = (ids: readonly string[]): string =>
    new Intl.ListFormat('en-GB').format([...new Set(ids)].map((each) => titleOf(design, each)));
  const callers = Object.keys(design.parts).filter((other) =>
    design.parts[other]?.calls.some(({ to }) => to === id),
  );
  const callees = design.parts[id]?.calls.map(({ to }) => to) ?? [];
  const clauses = [
    callers.length > 0 && `is called by ${names(callers)}`,
    callees.length > 0 && `calls ${names(callees)}`,
  ];
  return `It ${clauses.filter(Boolean).join(' and ') || 'is not connected yet'}.`;
}
