import { join, normalize } from 'node:path';
import { build, resolveConfig, type Plugin, type Rolldown } from 'vite';
import { expect, test } from 'vitest';
import { componentsOutsideCourse, courseImports, shadowedPackages } from './course-imports.ts';
import { root } from '../loaders/root.ts';
import { writeFiles } from '../loaders/katas/kata-fixture.ts';
import { tempFolderForTest } from '../testing/temp-folder.ts';

test('a lesson can import widgets from their former path', async () => {
  const lesson = join(root, 'content/lessons/performance/a-lesson.js');
  const source = "export { speedup } from '../../../src/figures/widgets/scaling-laws/model.ts';";
  const built = (await build({
    configFile: false,
    logLevel: 'silent',
    plugins: [
      courseImports(),
      {
        name: 'lesson',
        resolveId: (id) => (id === lesson ? id : null),
        load: (id) => (id === lesson ? source : null),
      },
    ],
    build: { write: false, lib: { entry: lesson, formats: ['es'] } },
  })) as Rolldown.RolldownOutput[];
  const moduleIds = built.flatMap(({ output }) =>
    output.flatMap((part) => ('moduleIds' in part ? part.moduleIds : [])),
  );
  expect(moduleIds.map(normalize)).toContain(join(root, 'content/widgets/scaling-laws/model.ts'));
});

test.for<Plugin>([
  { name: 'renamed', load: { handler: () => null } },
  { name: 'astro:build', load: () => null },
])('fails if Astro’s build plugin has changed: $name', async (astro) => {
  const config = resolveConfig({ configFile: false, plugins: [astro, componentsOutsideCourse()] }, 'build');
  await expect(config).rejects.toThrow('adapt `componentsOutsideCourse`');
});

test('the development server does not pre-bundle a second copy of Lockstep’s modules', async () => {
  const { environments } = await resolveConfig({ configFile: false, plugins: [courseImports()] }, 'serve');
  expect(environments['client']?.optimizeDeps.exclude).toContain('lockstep');
});

test('a build bundles Lockstep’s Zod if the course has installed another', async () => {
  const course = tempFolderForTest();
  await writeFiles(course, {
    'package.json': JSON.stringify({ dependencies: { zod: '3.25.76', unrelated: '1.0.0' } }),
    'node_modules/zod/package.json': '{}',
    'node_modules/unrelated/package.json': '{}',
  });
  expect(shadowedPackages(course)).toEqual(['zod']);
  expect(shadowedPackages(root)).toEqual([]);
});
