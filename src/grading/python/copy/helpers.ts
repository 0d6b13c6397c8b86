/** What a copied test needs in place of the kit's promises. The file defines these itself, so that pytest can run it. */
import { imported } from '../../engine/copy/recording.ts';

export const kitPath = 'lockstep/kit';

const definitions = {
  settle: `async def settle():
    """Lets the other tasks run."""
    for _ in range(50):
        await asyncio.sleep(0)`,
  start: `async def start(call):
    """Runs a call until it first waits, and returns its task."""
    task = asyncio.ensure_future(call)
    await asyncio.sleep(0)
    return task`,
  outcome: `async def outcome(task):
    for _ in range(50):
        await asyncio.sleep(0)
    if not task.done():
        return {'state': 'pending'}
    if task.exception():
        return {'state': 'rejected', 'error': task.exception()}
    return {'state': 'resolved', 'value': task.result()}`,
  Deferred: `class Deferred:
    """A result that the test delivers later."""

    def __init__(self):
        self.future = asyncio.Future()
        self.reject = self.future.set_exception

    def resolve(self, value=None):
        self.future.set_result(value)

    @property
    async def promise(self):
        return await asyncio.shield(self.future)`,
  succeed: `async def succeed(value):
    await asyncio.sleep(0)
    return value`,
  fail: `async def fail(error):
    await asyncio.sleep(0)
    raise error`,
};

/** The placeholder for a helper. */
export const helper = (name: keyof typeof definitions): string => imported(name, kitPath);

/** The imports of a file, and then the definitions of its helpers. */
export function headerOf(imports: ReadonlyMap<string, ReadonlySet<string>>): string[] {
  const helpers = Object.entries(definitions).filter(([name]) => imports.get(kitPath)?.has(name));
  const modules = new Set(imports.get(''));
  if (helpers.length > 0) modules.add('asyncio');
  const named = [...imports].filter(([path]) => path !== '' && path !== kitPath);
  return [
    ...[...modules].sort().map((name) => `import ${name}`),
    ...named.map(([path, names]) => `from ${path} import ${[...names].sort().join(', ')}`),
    ...helpers.map(([, definition]) => `\n\n${definition}`),
    '',
  ];
}
