/** The entry to JointJS, which is large: only `canvas.tsx` imports this module, and lazily. */
import { dia } from '@joint/core';
import { keyOf, type Selection, type DropTarget } from '../selection.ts';
import type { Drawing } from './drawing.ts';
import { exportSvg } from './export-svg.ts';
import { arrowLabels, boxAttributes, createArrow, createBox, facingSide, smoothSteps } from './shapes.ts';
import { createViewport, type Viewport } from './viewport.ts';

/** The learner's gestures. The paper changes nothing itself: it shows the next drawing. */
export interface Gestures {
  select: (selection: Selection | undefined) => void;
  connect: (from: string, to: string) => void;
  /** `over` is the connection on which an unconnected component was dropped. */
  move: (id: string, target: DropTarget) => void;
}

export interface DiagramPaper extends Viewport {
  show: (drawing: Drawing, selection: Selection | undefined) => void;
  /** Highlights and returns what is at a point of the window. Undefined outside the canvas. */
  aim: (at: { clientX: number; clientY: number } | undefined) => DropTarget | undefined;
  /** Focuses a component or connection; by default, the canvas's tab stop. */
  focus: (selection?: Selection) => void;
  /** The component or connection that has the focus. */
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

export function createDiagramPaper(host: HTMLElement, gestures: Gestures): DiagramPaper {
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
    linkPinning: false,
    interactive: () => ({ linkMove: false, labelMove: false, elementMove: shown?.[0].isEditable ?? false }),
    defaultLink: () => createArrow(),
    defaultAnchor: facingSide,
    defaultConnectionPoint: { name: 'anchor' },
    defaultConnector: smoothSteps,
    highlighting: { connecting: { name: 'addClass', options: { className: 'is-target' } } },
    validateConnection: (from, _magnet, to) => from !== to && to.model.isElement(),
  });
  host.append(paper.el);
  const lifetime = new AbortController();
  const viewport = createViewport(paper, () => shown?.[1] && graph.getCell(keyOf(shown[1])), lifetime.signal);
  const viewOf = (cell: dia.Cell) => paper.findViewByModel<dia.LinkView>(cell);
  /** Whether a pointer is down on a component. A result that arrives then must not move anything. */
  let isDragging = false;

  const show: DiagramPaper['show'] = (drawing, selection) => {
    shown = [drawing, selection];
    if (isDragging) return;
    const { components, connections, flow } = drawing;
    const keys = [...components, ...connections].map(keyOf);
    const hadFocus = host.contains(document.activeElement);
    graph.set('flow', flow);
    graph.removeCells(graph.getCells().filter(({ id }) => !keys.includes(String(id))));
    for (const component of components) {
      const { id, x, y, width, height } = component;
      const box = (graph.getCell(id) as dia.Element | undefined) ?? createBox(id);
      box.set({
        selection: { id },
        position: { x: x - width / 2, y: y - height / 2 },
        size: { width, height },
      });
      box.attr(boxAttributes(component, flow));
      if (!graph.getCell(id)) box.addTo(graph);
    }
    for (const connection of connections) {
      const { id, to, route, labelAt, description, isConditional } = connection;
      const key = keyOf(connection);
      const arrow = (graph.getCell(key) as dia.Link | undefined) ?? createArrow(key);
      arrow.set({ selection: { id, to }, source: { id }, target: { id: to }, vertices: route });
      arrow.attr('root', { role: 'button', 'aria-label': description, 'data-conditional': isConditional });
      if (!graph.getCell(key)) arrow.addTo(graph);
      arrow.labels(arrowLabels(connection, labelAt ? viewOf(arrow).getClosestPointRatio(labelAt) : 0.55));
    }
    const selected = selection && keyOf(selection);
    for (const cell of graph.getCells())
      cell.attr('root', {
        'aria-pressed': cell.id === selected,
        tabindex: cell.id === (selected ?? keys[0]) ? 0 : -1,
      });
    viewport.refit();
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

  const insertionAt = (box: dia.Element): dia.Link | undefined =>
    graph.getConnectedLinks(box).length === 0 ? connectionAt(box.getBBox().center()) : undefined;

  let dragStart: dia.Point = { x: 0, y: 0 };
  paper.on('blank:pointerdown cell:pointerdown', () => {
    // JointJS prevents the change of focus, which is what commits a field's text.
    if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
  });
  paper.on('blank:pointerclick', () => gestures.select(undefined));
  paper.on('cell:pointerclick', ({ model }) => {
    const selection = selectionOf(model);
    if (!selection) return;
    gestures.select(selection);
    focus(selection);
  });
  paper.on('element:pointerdown element:magnet:pointerdown', ({ model }: dia.ElementView) => {
    isDragging = true;
    dragStart = model.position();
  });
  paper.on('element:pointermove', ({ model }) => {
    for (const link of graph.getConnectedLinks(model)) link.vertices([]);
    highlight(insertionAt(model));
  });
  paper.on('element:pointerup element:magnet:pointerup', ({ model }: dia.ElementView) => {
    if (model.position().distance(dragStart) * paper.scale().sx > clickTolerance) {
      const { x, y } = model.getBBox().center();
      const over = selectionOf(insertionAt(model));
      if (!over) viewport.hold();
      gestures.move(String(model.id), { position: [x, y], over });
    }
    highlight(undefined);
    isDragging = false;
    // Afterwards, because JointJS is still finishing the gesture. This also reverts a rejected one.
    requestAnimationFrame(() => shown && !lifetime.signal.aborted && show(...shown));
  });
  paper.on('link:connect', ({ model }) =>
    gestures.connect(String(model.source().id), String(model.target().id)),
  );

  return {
    ...viewport,
    show,
    focus,
    focused: () => selectionOf(graph.getCells().find((cell) => viewOf(cell).el === document.activeElement)),
    aim: (at) => {
      if (!at || !paper.el.contains(document.elementFromPoint(at.clientX, at.clientY))) {
        highlight(undefined);
        return undefined;
      }
      const point = paper.clientToLocalPoint(at.clientX, at.clientY).round();
      const over = highlight(graph.findElementsAtPoint(point)[0] ?? connectionAt(point));
      return { position: [point.x, point.y], over };
    },
    toSvg: (title) => exportSvg(paper, title),
    remove: () => (lifetime.abort(), void paper.remove()),
  };
}
