import type { RuntimeStatus } from '../../../grading/runtimes/choose.ts';
import type { RuntimePreference } from '../../../grading/runtimes/webcontainer/permission.ts';
import { runtimePreferences } from '../state/runtimes.ts';
import type { Workspace } from '../state/workspace.ts';

const names: Record<RuntimePreference, string> = {
  auto: 'Automatic',
  worker: 'Web Worker',
  webcontainer: 'WebContainer',
};

/** Selects the runtime, and shows the WebContainer's status. */
export function RuntimeChooser({ workspace: { runtimes } }: { workspace: Workspace }) {
  if (!runtimes.hasContainer) return null;
  return (
    <span class="runtime">
      <label>
        <span class="runtime-label">Runtime </span>
        <select
          value={runtimes.preference.value}
          onChange={(event) => {
            runtimes.preference.value = event.currentTarget.value as RuntimePreference;
            // An explicit choice boots the container immediately.
            if (runtimes.preference.value === 'webcontainer') runtimes.begin();
          }}
        >
          {runtimePreferences.map((preference) => (
            <option key={preference} value={preference}>
              {names[preference]}
              {preference === 'webcontainer' && stateSuffixes[runtimes.status.value.webcontainer]}
            </option>
          ))}
        </select>
      </label>
      {/* Sighted users see this in the list and with each verdict. */}
      <span class="visually-hidden" role="status">
        {announcements[runtimes.status.value.webcontainer]}
      </span>
    </span>
  );
}

const stateSuffixes: Record<RuntimeStatus['webcontainer'], string> = {
  off: '',
  booting: ', starting',
  ready: ', ready',
  failed: ', not available',
};

/** The reason for a failed boot is shown with the first verdict. */
const announcements: Record<RuntimeStatus['webcontainer'], string> = {
  off: '',
  booting: 'WebContainer is starting',
  ready: 'WebContainer is ready',
  failed: 'WebContainer is not available',
};
