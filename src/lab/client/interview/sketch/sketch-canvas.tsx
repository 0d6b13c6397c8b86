import { Fragment, type JSX } from 'preact';
import { useMemo, useRef, useState } from 'preact/hooks';
import type { SketchDiagram } from '../../../interview/sketch.ts';
import type { LayoutPoint, Size } from '../../../../shared/ui/graph-layout.ts';
import { Arrow, describeItem, Frame, Label } from './shapes.tsx';
import { boundsOf, layOutSketch, moveItem, type Bounds, type SketchLayout } from './sketch-layout.ts';
import { arrowKeys, moveStep } from '../../editor/canvas/keys.ts';

/** A box or an arrow, or the handle from which a box's arrows are drawn. */
export interface Target {
  id: string;
  isHandle?: boolean;
  /** Whether the field for its label takes the focus, as after Enter or a double click. */
  isOpen?: boolean;
}

interface SketchCanvasProps {
  diagram: SketchDiagram;
  /** The room that it has without scrolling. */
  pane: Size | undefined;
  selected: Target | undefined;
  onPress: (target: Target) => void;
  onConnect: (from: string, to: string) => void;
  onRemove: (id: string) => void;
  onChange: (diagram: SketchDiagram) => void;
}

interface Drag extends Target {
  start: LayoutPoint;
  end: LayoutPoint;
}

type ShapeEvent = JSX.TargetedPointerEvent<SVGGElement>;

/** A pointer that moves no further than this has only clicked, in px. */
const clickTolerance = 8;
const handleRadius = 15;

const shiftOf = ({ start, end }: Drag): LayoutPoint => ({ x: end.x - start.x, y: end.y - start.y });

function pointOf({ clientX, clientY, currentTarget }: ShapeEvent): LayoutPoint {
  return new DOMPoint(clientX, clientY).matrixTransform(currentTarget.getScreenCTM()?.inverse());
}

/** The origin stays at the top centre, so that moving one box does not shift the others. */
function steadyBounds(layout: SketchLayout): Bounds {
  const { left, right, top, bottom } = boundsOf(layout);
  const half = Math.max(-left, right + handleRadius);
  return { left: -half, right: half, top: Math.min(0, top), bottom };
}

/** A diagram of at least one box, whose parts can be pressed and dragged. */
export function SketchCanvas(props: SketchCanvasProps) {
  const { diagram, pane, selected, onChange } = props;
  const layout = useMemo(() => layOutSketch(diagram, pane), [JSON.stringify([diagram, pane])]);
  const [drag, setDrag] = useState<Drag>();
  /** Where the pointer went down, if it can drag. */
  const pressedAt = useRef<LayoutPoint>();
  const hasDragged = useRef(false);
  const shown =
    drag && !drag.isHandle ? layOutSketch(moveItem(diagram, layout, drag.id, shiftOf(drag))) : layout;

  const drop = (dropped: Drag): void => {
    const { id, isHandle, end } = dropped;
    if (!isHandle) return onChange(moveItem(diagram, layout, id, shiftOf(dropped)));
    const box = layout.boxes.findLast(
      ({ x, y, width, height }) =>
        Math.abs(end.x - x) <= width / 2 + handleRadius && Math.abs(end.y - y) <= height / 2,
    );
    if (box?.id === id) props.onPress({ id, isHandle });
    else if (box) props.onConnect(id, box.id);
  };

  const handleKey = (event: KeyboardEvent, target: Target): void => {
    const { key } = event;
    const arrow = arrowKeys[key];
    const move = arrow && { x: moveStep * arrow[0], y: moveStep * arrow[1] };
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    if (key === 'Enter') props.onPress({ ...target, isOpen: true });
    else if (key === ' ') props.onPress(target);
    else if (key === 'Delete' || key === 'Backspace') props.onRemove(target.id);
    else if (move) onChange(moveItem(diagram, layout, target.id, move));
    else return;
    event.preventDefault();
  };

  const controlOf = (target: Target): JSX.SVGAttributes<SVGGElement> => {
    const name = describeItem(diagram, target.id);
    const isSelected = selected?.id === target.id && selected.isHandle === target.isHandle;
    return {
      role: 'button',
      tabindex: 0,
      'aria-label': target.isHandle ? `Draw an arrow from ${name}` : name,
      'aria-pressed': isSelected,
      onKeyDown: (event) => handleKey(event, target),
      onDblClick: () => props.onPress({ ...target, isOpen: true }),
      onClick(event) {
        event.stopPropagation();
        if (!hasDragged.current) props.onPress(target);
        hasDragged.current = false;
      },
      onPointerDown(event) {
        hasDragged.current = false;
        const isScrolling = event.pointerType === 'touch' && !isSelected && !target.isHandle;
        if (event.button !== 0 || isScrolling) return;
        pressedAt.current = pointOf(event);
        event.currentTarget.setPointerCapture(event.pointerId);
      },
      onPointerMove(event) {
        const start = pressedAt.current;
        if (!start) return;
        const end = pointOf(event);
        hasDragged.current ||= Math.hypot(end.x - start.x, end.y - start.y) > clickTolerance;
        if (hasDragged.current) setDrag({ ...target, start, end });
      },
      onPointerUp(event) {
        const start = pressedAt.current;
        if (start && hasDragged.current) drop({ ...target, start, end: pointOf(event) });
      },
      onLostPointerCapture() {
        pressedAt.current = undefined;
        setDrag(undefined);
      },
      // A finger that drags must not scroll too.
      onTouchMove(event) {
        if (pressedAt.current) event.preventDefault();
      },
    };
  };

  return (
    <Frame bounds={steadyBounds(layout)} role="group" label="Boxes and arrows">
      {shown.arrows.map((arrow) => (
        <g key={arrow.id} class="sketch-arrow" {...controlOf({ id: arrow.id })}>
          <path class="sketch-hit" d={arrow.path} />
          <Arrow arrow={arrow} />
        </g>
      ))}
      {shown.boxes.map((box) => (
        <Fragment key={box.id}>
          <g class="sketch-box" data-box={box.id} {...controlOf({ id: box.id })}>
            <Label item={box} />
          </g>
          <g class="sketch-handle" {...controlOf({ id: box.id, isHandle: true })}>
            <g transform={`translate(${String(box.x + box.width / 2 + 2)} ${String(box.y)})`}>
              <circle r={handleRadius} fill="transparent" />
              <circle r={8} />
              <path d="M-4 0H4M0-4V4" />
            </g>
          </g>
        </Fragment>
      ))}
      {drag?.isHandle && (
        <line class="sketch-line" x1={drag.start.x} y1={drag.start.y} x2={drag.end.x} y2={drag.end.y} />
      )}
    </Frame>
  );
}
