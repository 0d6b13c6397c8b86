import type { ComponentChildren } from 'preact';
import { tabId, Tabs } from '../../../ui/tabs.tsx';
import { IconButton } from '../controls.tsx';
import type { Editing } from '../editing.ts';
import type { PanelTab } from '../editor-props.ts';

interface SidePanelProps {
  tabs: readonly PanelTab[];
  tab: string;
  onTab: (id: string) => void;
  isOpen: boolean;
  onToggle: () => void;
  editing: Editing;
  /** Shown below the tab. */
  children: ComponentChildren;
}

export function SidePanel({ tabs, tab, onTab, isOpen, onToggle, editing, children }: SidePanelProps) {
  return (
    <div class="de-panel" id="de-panel">
      <div class="de-tabs needs-script">
        <Tabs
          label="Side panel"
          tabs={tabs.map(({ id, title }) => ({ id, text: title }))}
          selected={tab}
          panel={(id) => `de-panel-${id}`}
          onSelect={onTab}
        />
        <IconButton
          icon={isOpen ? 'down' : 'up'}
          label={isOpen ? 'Hide the panel' : 'Show the panel'}
          onPress={onToggle}
        />
      </div>
      {tabs.map(({ id, content }) => (
        <div
          key={id}
          id={`de-panel-${id}`}
          role="tabpanel"
          aria-labelledby={tabId(id)}
          tabIndex={0}
          hidden={id !== tab}
        >
          {typeof content === 'function' ? content(editing) : content}
        </div>
      ))}
      {children}
    </div>
  );
}
