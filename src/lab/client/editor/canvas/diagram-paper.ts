/** The entry to JointJS, which is large: only `canvas.tsx` imports this module, and lazily. */
import { dia, g, V } from '@joint/core';
import { keyOf, toggled, type Selection, type DropTarget } from '../selection.ts';
import { isNote } from '../sheet/notes.ts';
import type { Position } from '../sheet/sheet-link.ts';
import type { Drawing } from './drawing.ts';
import { exportSvg } from './export-svg.ts';
import { placeLabels } from './place-labels.ts';
import { aligned } from './placement.ts';
import {
  boxAttributes,
  createArrow,
  createBox,
  createNote,
  facingSide,
  noteAttributes,
  smoothSteps,
} from './shapes.ts';
import { createViewport, type Viewport } from './viewport.ts';
import type { Editing } from '../editing.ts';

/** What the learner's gestures act on. The paper changes nothing itself: it shows the next drawing. */
export interface CanvasHost {
  editing: Editing;
  /** Starts to edit a name or a note, or a new note at a point; by default, a new note. */
  onWrite: (target?: string | Position) => void;
}

export interface DiagramPaper extends Viewport {
  show: (drawing: Drawing, selection: Selection | undefined, group: readonly string[]) => void;
  /** Where a component, a note, or a new note at a point is, in px of the canvas. By default, in the middle. */
  locate: (target?: string | Position) => dia.BBox;
  /** Highlights and returns what is at a point of the window. Undefined outside the canvas. */
  aim: (at: { clientX: number; clientY: number } | undefined) => DropTarget | undefined;
  /** Focuses a component or connection; by default, the canvas's tab stop. */
  focus: (selection?: Selection) => void;
  /** The component, note or connection that has the focus. */
  focused: () => Selection | undefined;
  toSvg: (title: string) => string;
  remove: () => void;
}

/** How close to a connection a drop must be, in px of the window. */
const dropDistance = 22;
/** A component that is moved no further than this was only clicked. */
const clickTolerance = 6;

const selectionOf = (cell: dia.Cell | undefined): Selection | undefined =>
  cell?.get('selection') as Selection | undefined;

export function createDiagramPaper(host: HTMLElement, latest: () => CanvasHost): DiagramPaper {
  const editing = (): Editing => latest().editing;
  const graph = new dia.Graph();
  let shown: Parameters<DiagramPaper['show']> | undefined;
  const paper = new dia.Paper({
    model: graph,
    width: '100%',
    height: '100%',
    gridSize: 4,
    clickThreshold: 4,
    moveThreshold: 2,
    preventContextMenu: false,
    // Labels are above all arrows, so that none is struck through.
    labelsLayer: true,
    linkPinning: false,
    interactive: () => ({ linkMove: false, labelMove: false, elementMove: shown?.[0].isEditable ?? false }),
    defaultLink: () => createArrow(),
    defaultAnchor: facingSide,
    defaultConnectionPoint: { name: 'anchor' },
    defaultConnector: smoothSteps,
    highlighting: { connecting: { name: 'addClass', options: { className: 'is-target' } } },
    validateConnection: (from, _magnet, to) => from !== to && to.model.get('type') === 'component',
  });
  host.append(paper.el);
  // The accessible name of an arrow has the text of its label.
  paper.getLayerView(dia.Paper.Layers.LABELS).el.setAttribute('aria-hidden', 'true');
  const lifetime = new AbortController();
  const group = (): readonly string[] => shown?.[2] ?? [];
  const selectedKeys = (): readonly string[] => (shown?.[1] ? [keyOf(shown[1])] : group());
  const viewport = createViewport(paper, () => graph.getCell(selectedKeys()[0] ?? ''), lifetime.signal);
  const viewOf = (cell: dia.Cell) => paper.findViewByModel<dia.LinkView>(cell);
  /** Whether a pointer is down on a component. A result that arrives then must not move anything. */
  let isDragging = false;

  const show: DiagramPaper['show'] = (...next) => {
    if (shown?.[0].isPlacedByHand && next[0].isPlacedByHand) viewport.hold();
    shown = next;
    if (isDragging) return;
    const { components, connections, notes, flow } = next[0];
    const boxes = [...components, ...notes];
    const keys = [...boxes, ...connections].map(keyOf);
    const hadFocus = host.contains(document.activeElement);
    const added = boxes.find(({ id }) => group().includes(id) && !graph.getCell(id));
    graph.set('flow', flow);
    graph.removeCells(graph.getCells().filter(({ id }) => !keys.includes(String(id))));
    for (const drawn of boxes) {
      const { id, x, y, width, height } = drawn;
      const kind = 'kind' in drawn ? drawn.kind : undefined;
      const existing = graph.getCell(id) as dia.Element | undefined;
      // Another design can use the same ID for another kind, which has another icon.
      if (existing?.get('kind') !== kind) existing?.remove();
      const box =
        (graph.getCell(id) as dia.Element | undefined) ?? (kind ? createBox(id, kind) : createNote(id));
      box.set({
        selection: { id },
        position: { x: x - width / 2, y: y - height / 2 },
        size: { width, height },
      });
      box.attr('kind' in drawn ? boxAttributes(drawn, flow) : noteAttributes(drawn));
      if (!graph.getCell(id)) box.addTo(graph);
    }
    for (const connection of connections) {
      const { id, to, route, description, isConditional } = connection;
      const key = keyOf(connection);
      const arrow = (graph.getCell(key) as dia.Link | undefined) ?? createArrow(key);
      arrow.set({ selection: { id, to }, source: { id }, target: { id: to }, vertices: route });
      arrow.attr('root', { role: 'button', 'aria-label': description, 'data-conditional': isConditional });
      if (!graph.getCell(key)) arrow.addTo(graph);
    }
    placeLabels(paper, next[0]);
    const selected = selectedKeys();
    for (const cell of graph.getCells())
      cell.attr('root', {
        'aria-pressed': selected.includes(String(cell.id)),
        tabindex: cell.id === (selected[0] ?? keys[0]) ? 0 : -1,
      });
    viewport.refit();
    if (added) viewport.reveal(graph.getCell(added.id).getBBox());
    if (hadFocus && !host.contains(document.activeElement)) focus();
  };

  const focus: DiagramPaper['focus'] = (selection) => {
    const cell = selection && graph.getCell(keyOf(selection));
    if (cell) viewport.reveal(cell.getBBox());
    (cell ? viewOf(cell).el : host.querySelector<SVGElement>('[tabindex="0"]'))?.focus({
      preventScroll: true,
    });
  };

  const connectionAt = (point: dia.Point): dia.Link | undefined =>
    graph
      .getLinks()
      .map((link) => ({ link, distance: viewOf(link).getClosestPoint(point).distance(point) }))
      .filter(({ distance }) => distance * paper.scale().sx < dropDistance)
      .toSorted((a, b) => a.distance - b.distance)[0]?.link;

  const highlight = (target: dia.Cell | undefined): Selection | undefined => {
    for (const cell of graph.getCells()) viewOf(cell).el.classList.toggle('is-target', cell === target);
    return selectionOf(target);
  };

  /** The rest of the selection, which moves with a box. */
  const followers = ({ id }: dia.Element): dia.Element[] =>
    graph
      .getElements()
      .filter((other) => other.id !== id && [id, other.id].every((each) => group().includes(String(each))));

  const insertionAt = (box: dia.Element): dia.Link | undefined =>
    graph.getConnectedLinks(box).length === 0 && !isNote(String(box.id)) && followers(box).length === 0
      ? connectionAt(box.getBBox().center())
      : undefined;

  const alignedWithOthers = ({ x, y }: dia.Point, moved: readonly dia.Element[] = []): Position => {
    const others = graph.getElements().filter((box) => !moved.includes(box));
    const centres = others.map((box) => box.getBBox().center());
    return aligned(
      [x, y],
      centres.map((centre) => [centre.x, centre.y]),
    );
  };

  let dragStart: dia.Point = { x: 0, y: 0 };
  let dragLast = dragStart;
  paper.on('blank:pointerdown cell:pointerdown', () => {
    // JointJS prevents the change of focus, which commits a field's text and directs keys and the clipboard here.
    host.focus({ preventScroll: true });
    getSelection()?.removeAllRanges();
  });
  paper.on('blank:pointerdown', (event, x, y) => {
    if (viewport.isPan(event)) return;
    const marquee = V('rect', { class: 'de-marquee' }).appendTo(paper.cells);
    let area = new g.Rect(x, y, 0, 0);
    const stretch = (_event: dia.Event, toX: number, toY: number): void => {
      area = new g.Rect(x, y, toX - x, toY - y).normalize();
      marquee.attr(area.toJSON());
    };
    paper.on('blank:pointermove', stretch).once('blank:pointerup', () => {
      paper.off('blank:pointermove', stretch);
      marquee.remove();
      if (area.width + area.height <= clickTolerance) return;
      const ids = graph.findElementsInArea(area).map(({ id }) => String(id));
      // After the click that JointJS reports for a quick drag.
      queueMicrotask(() => editing().selectGroup(event.shiftKey ? [...new Set([...before, ...ids])] : ids));
    });
    const before = group();
  });
  paper.on('blank:pointerclick', ({ shiftKey }) => shiftKey || editing().select(undefined));
  paper.on('blank:pointerdblclick', (_event, x, y) => latest().onWrite([x, y]));
  paper.on('element:pointerdblclick', ({ model }) => latest().onWrite(String(model.id)));
  paper.on('cell:pointerclick', ({ model }, { shiftKey }) => {
    const selection = selectionOf(model);
    if (!selection) return;
    if (shiftKey && model.isElement()) editing().selectGroup(toggled(group(), selection.id));
    else editing().select(selection);
    focus(selection);
  });
  paper.on('element:pointerdown element:magnet:pointerdown', ({ model }: dia.ElementView) => {
    isDragging = true;
    dragStart = dragLast = model.position();
  });
  paper.on('element:pointermove', ({ model }) => {
    const { x, y } = model.position().difference(dragLast);
    dragLast = model.position();
    for (const box of followers(model)) box.translate(x, y);
    for (const box of [model, ...followers(model)])
      for (const link of graph.getConnectedLinks(box)) link.vertices([]);
    highlight(insertionAt(model));
  });
  paper.on(
    'element:pointerup element:magnet:pointerup',
    ({ model }: dia.ElementView, { type }: dia.Event) => {
      if (model.position().distance(dragStart) * paper.scale().sx > clickTolerance) {
        const id = String(model.id);
        const position = alignedWithOthers(model.getBBox().center(), [model, ...followers(model)]);
        const over = selectionOf(insertionAt(model));
        if (!over) viewport.hold();
        editing().move(id, { position, over });
        // The next key acts on what was moved. On a phone, a selection would open the settings.
        if (!group().includes(id) && !type.startsWith('touch')) editing().select({ id });
      }
      highlight(undefined);
      isDragging = false;
      // Afterwards, because JointJS is still finishing the gesture. This also reverts a rejected one.
      requestAnimationFrame(() => shown && !lifetime.signal.aborted && show(...shown));
    },
  );
  paper.on('element:magnet:pointerclick', ({ model }) => {
    editing().select({ id: String(model.id) });
    editing().announce({ text: 'To connect, drag the + onto another component.' });
  });
  paper.on('link:connect', ({ model }) =>
    editing().connect(String(model.source().id), String(model.target().id)),
  );

  return {
    ...viewport,
    show,
    focus,
    focused: () => selectionOf(graph.getCells().find((cell) => viewOf(cell).el === document.activeElement)),
    locate: (target) => {
      if (typeof target === 'string') return paper.localToPaperRect(graph.getCell(target).getBBox());
      const [x, y] = target ?? [paper.getArea().center().x, paper.getArea().center().y];
      return paper.localToPaperRect(x, y, 0, 0).inflate(100, 48);
    },
    aim: (at) => {
      if (!at || !paper.el.contains(document.elementFromPoint(at.clientX, at.clientY))) {
        highlight(undefined);
        return undefined;
      }
      const point = paper.clientToLocalPoint(at.clientX, at.clientY).round();
      const over = highlight(
        graph.findElementsAtPoint(point).find(({ id }) => !isNote(String(id))) ?? connectionAt(point),
      );
      return { position: alignedWithOthers(point), over };
    },
    toSvg: (title) => exportSvg(paper, title),
    remove: () => {
      lifetime.abort();
      paper.remove();
    },
  };
}
