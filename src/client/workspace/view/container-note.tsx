import { shouldBoot } from '../../../grading/runtimes/webcontainer/permission.ts';
import type { Workspace } from '../state/workspace.ts';

/** Whose servers are called once somebody works here, while that can still be declined. */
export function ContainerNote({
  runtimes: { hasContainer, preference, status },
}: Pick<Workspace, 'runtimes'>) {
  if (!hasContainer || !shouldBoot(preference.value) || status.value.webcontainer !== 'off') return null;
  return (
    <p class="container-note">
      Your first key or run also starts a WebContainer, which comes from the servers of StackBlitz.{' '}
      <button type="button" class="link" onClick={() => (preference.value = 'worker')}>
        Do without it
      </button>
    </p>
  );
}
