import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { ComponentKind } from '../../../lab/model/components.ts';
import { formatMs } from '../results/labels.ts';
import { RunAnalysis } from '../results/run-analysis.tsx';
import { RunPlots } from '../results/run-plots.tsx';
import { Canvas } from './canvas/canvas.tsx';
import type { DiagramPaper } from './canvas/diagram-paper.ts';
import { annotate, drawDesign } from './canvas/drawing.ts';
import { markFaults } from './canvas/fault-marks.ts';
import { InlineField } from './canvas/inline-field.tsx';
import type { DesignEditorProps, PanelTab } from './editor-props.ts';
import { listTitles } from './group-edits.ts';
import { kindIcons } from './icons.ts';
import { Palette } from './palette.tsx';
import { PaneSplitters } from './pane-splitters.tsx';
import { Introduction, SettingsPanel } from './panel/settings-panel.tsx';
import { SidePanel } from './panel/side-panel.tsx';
import { RunSummary } from './run-summary.tsx';
import { isNote, noteLimits, unusedNoteId } from './sheet/notes.ts';
import type { Position, Positions } from './sheet/sheet-link.ts';
import { Toolbar } from './toolbar.tsx';
import { useEditing } from './use-editing.ts';
import { useHistory } from './use-history.ts';
import './editor.css';

const allKinds = (Object.keys(kindIcons) as ComponentKind[]).map((kind) => ({ kind }));

const jumpTargets = {
  settings: '.de-inspector h2',
  calls: '.de-inspector .de-menu summary',
  palette: '.de-palette button',
  replay: '.run-scrubber button',
};

/** The full-window editor: a palette, a canvas, the result of a run, and a side panel. */
export function DesignEditor(props: DesignEditorProps) {
  const { sheet, onChange, historyKey = '', run, tabs: hostTabs = [], codePane, layout = 'sheet' } = props;
  const root = useRef<HTMLDivElement>(null);
  const isNarrow = useIsNarrow();
  // The splitters read storage, so they are not part of the built page.
  const [isMounted, setMounted] = useState(false);
  useLayoutEffect(() => setMounted(true), []);
  const hasRoomForPlots = !isNarrow && !codePane;
  const [paper, setPaper] = useState<DiagramPaper>();
  const [ownTab, setOwnTab] = useState<string>();
  /** On a narrow screen the panel shares its space with the canvas. */
  const [isPanelOpen, setPanelOpen] = useState(props.tab !== undefined);
  const showTab = (id: string): void => {
    setOwnTab(id);
    props.onTab?.(id);
    setPanelOpen(true);
  };
  useEffect(() => setPanelOpen((isOpen) => isOpen || props.tab !== undefined), [props.tab]);

  const editing = useEditing(props, {
    positions: (): Positions =>
      Object.fromEntries([...placed.components, ...placed.notes].map(({ id, x, y }) => [id, [x, y]])),
    onSelect: () => isNarrow && showTab('settings'),
  });
  const { design, unfinished, selection, message, announce, isEditable } = editing;
  const ownHistory = useHistory(sheet, historyKey, (restored) => onChange?.(restored));
  const history = props.history ?? ownHistory;
  useLayoutEffect(() => {
    editing.select(undefined);
    announce(undefined);
    paper?.fit();
  }, [historyKey]);
  useLayoutEffect(() => {
    if (props.needsPanel) editing.select(undefined);
  }, [props.needsPanel]);

  const measured = unfinished === undefined && run.failure === undefined ? run.measured : undefined;
  const [moment, setMoment] = useState<number>();
  useLayoutEffect(() => setMoment(undefined), [run.title, historyKey]);
  /** Narrates a replay with the latest event. */
  const showMoment = (next: number | undefined): void => {
    setMoment(next);
    const endMs = next === undefined ? 0 : (measured?.moments[next + 1]?.atMs ?? Infinity);
    const event = measured?.happenings.findLast(({ atMs }) => atMs < endMs);
    announce(event && { text: `At ${formatMs(event.atMs)}: ${event.text}` });
  };
  const placed = useMemo(
    () =>
      drawDesign(
        design,
        isNarrow || codePane ? 'TB' : 'LR',
        sheet.layout,
        sheet.notes,
        props.restriction?.callSetting,
        props.code,
      ),
    [design, isNarrow, sheet.layout, sheet.notes],
  );
  const hasMetrics = !measured?.stoppedEarly && !measured?.handlers?.search;
  const annotated = annotate(placed, isEditable, hasMetrics ? measured : undefined, moment, props.isOwn);
  const drawing = markFaults(annotated, run.victims ?? []);

  const unreached = placed.components.filter(({ isUnreached }) => isUnreached).map(({ id }) => id);

  /** The name or note that is being edited on the canvas. */
  const [draft, setDraft] = useState<{ id: string; at?: Position | undefined }>();
  const startWriting = (target?: string | Position): void => {
    const id = typeof target === 'string' ? target : unusedNoteId(sheet.notes);
    if (!isEditable) editing.reject('this design is read-only.');
    else if (!isNote(id) && editing.restriction.isFixed(id))
      editing.reject(`the name of ${listTitles(design, [id])} is fixed.`);
    else if (id !== target && placed.notes.length >= noteLimits.count) editing.reject(noteLimits.message);
    else setDraft({ id, at: typeof target === 'string' ? undefined : target });
  };
  const written = draft && (sheet.notes?.[draft.id] ?? design.parts[draft.id]?.title);

  const [jump, setJump] = useState<{ to: keyof typeof jumpTargets }>();
  useLayoutEffect(
    () => jump && root.current?.querySelector<HTMLElement>(jumpTargets[jump.to])?.focus(),
    [jump],
  );
  // The plots and the button that pauses a replay may be in a tab.
  useEffect(() => {
    if (!hasRoomForPlots && run.replay) {
      showTab('analysis');
      setJump({ to: 'replay' });
    }
  }, [run.replay]);

  // A change can remove the control that made it.
  const hasSelection = selection !== undefined || editing.group.length > 0;
  const showsSettings = !isNarrow && hasSelection;
  const hadFocus = root.current?.contains(document.activeElement);
  useLayoutEffect(() => {
    if (!hadFocus || document.activeElement !== document.body) return;
    const panel = root.current?.querySelector<HTMLElement>('[role=tabpanel]:not([hidden])');
    const heading = root.current?.querySelector<HTMLElement>(':not([hidden]) > .de-inspector h2');
    (heading ?? panel)?.focus({ preventScroll: true });
  }, [sheet, hasSelection]);

  const shownRun = { design: run.design ?? design, result: measured };
  const timeline = (
    <div class="de-timeline">
      <div class="de-run-controls needs-script">{props.runControls}</div>
      <RunPlots
        {...shownRun}
        component={selection?.to ?? selection?.id}
        moment={moment}
        onMoment={showMoment}
        replay={run.replay}
        isBusy={run.busy}
      />
    </div>
  );
  const inspector = (
    <section class="de-inspector" aria-label="Settings of the selection">
      <SettingsPanel editing={editing} result={measured} formatCost={run.formatCost} onWrite={startWriting} />
    </section>
  );
  const tabs: PanelTab[] = [
    ...hostTabs,
    ...(isNarrow && codePane ? [{ id: 'code', title: 'Code', content: codePane }] : []),
    ...(isNarrow ? [{ id: 'settings', title: 'Settings', content: inspector }] : []),
    {
      id: 'analysis',
      title: 'Analysis',
      content: (
        <>
          {!hasRoomForPlots && (!codePane || run.replay) && timeline}
          <RunAnalysis {...shownRun}>
            {props.findings}
            {codePane && !run.replay && timeline}
          </RunAnalysis>
        </>
      ),
    },
    ...(isNarrow ? [] : [{ id: 'help', title: 'Help', content: <Introduction isEditable={isEditable} /> }]),
  ];
  const tab = (tabs.find(({ id }) => id === (props.tab ?? ownTab)) ?? tabs[0])?.id ?? '';
  /** Escape leads back to the diagram from the palette and the panel. */
  const onKeyDown = ({ key, target }: KeyboardEvent): void => {
    if (key === 'Escape' && (target as Element).closest('.de-palette, .de-panel, .de-inspector'))
      paper?.focus(selection);
  };

  return (
    <div
      class={codePane ? 'de has-code' : 'de'}
      ref={root}
      data-layout={layout}
      data-panel={isPanelOpen ? 'open' : 'closed'}
      onKeyDown={onKeyDown}
    >
      <Toolbar {...props} history={history} editing={editing} paper={paper} />
      {isEditable && (
        <Palette
          disabled={!paper || props.isLoading === true}
          items={[...(props.restriction?.palette ?? allKinds), 'note']}
          onAdd={(item) => (item === 'note' ? startWriting() : editing.add(item))}
          onDrag={(at) => paper?.aim(at)}
          onDrop={(item, at) => {
            const target = paper?.aim(at);
            if (target && !target.over) paper?.hold();
            if (!target) return;
            paper?.focus();
            if (item === 'note') startWriting(target.position);
            else editing.add(item, target);
          }}
        />
      )}
      <div class="de-stage">
        <div class="de-notices">{props.notices}</div>
        <Canvas
          drawing={drawing}
          editing={editing}
          paper={paper}
          onLoad={setPaper}
          onJump={(to) => setJump({ to })}
          onWrite={startWriting}
        >
          {draft && paper && (
            <InlineField
              key={draft.id}
              isNote={isNote(draft.id)}
              value={written ?? ''}
              area={paper.locate(written === undefined ? draft.at : draft.id)}
              onDone={(text, isByKey) => {
                setDraft(undefined);
                if (isByKey) paper.focus(draft);
                if (text && draft.at) paper.hold();
                if (text !== undefined) editing.write(draft.id, text, draft.at);
              }}
            />
          )}
          <div class="de-help needs-script">
            {isEditable && !message && (!isNarrow || drawing.components.length <= 3) && !history.undo && (
              <p class="de-pointer-help">Drag a component onto the diagram, or onto a connection.</p>
            )}
            <p class="de-key-help">
              Arrow keys select, Enter opens the settings,{' '}
              {isEditable && 'A adds a component, C adds a call, '}
              and ? lists all keys.
            </p>
            <div class="de-message">
              <p role="status">{!message?.isRejection && message?.text}</p>
              <p role="alert">{message?.isRejection && message.text}</p>
            </div>
            <p class="de-warning" role="status">
              {unreached.length > 0 && `No request reaches ${listTitles(design, unreached)}.`}
            </p>
          </div>
        </Canvas>
      </div>
      {!isNarrow && codePane}
      <section class={run.busy ? 'de-result is-busy' : 'de-result'} aria-label="Result" tabIndex={0}>
        <RunSummary run={run} design={shownRun.design} unfinished={unfinished} />
        {hasRoomForPlots && timeline}
      </section>
      {showsSettings && props.keepsPanel && inspector}
      {!isNarrow && isMounted && <PaneSplitters layout={layout} frame={root} />}
      <SidePanel
        tabs={tabs}
        tab={tab}
        onTab={showTab}
        isOpen={isPanelOpen}
        onToggle={() => setPanelOpen(!isPanelOpen)}
        editing={editing}
      >
        {showsSettings && !props.keepsPanel && inspector}
      </SidePanel>
    </div>
  );
}

/** `editor.css` has the same breakpoint. */
function useIsNarrow(): boolean {
  const [isNarrow, setNarrow] = useState(false);
  useEffect(() => {
    const query = matchMedia('(width < 56rem)');
    const update = (): void => setNarrow(query.matches);
    update();
    query.addEventListener('change', update);
    return () => query.removeEventListener('change', update);
  }, []);
  return isNarrow;
}
