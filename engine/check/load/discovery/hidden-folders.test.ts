import { expect, test } from 'vitest'
import { checkFiles } from '../../../../tests/helpers/check-files.ts'

const configMap = (name) => `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\n`
const HIDDEN = { '.platform/prod/worker.yaml': configMap('worker') }

test.each([
  ['a manifest', HIDDEN, ['.'], ['.platform/prod/worker.yaml']],
  ['a chart', { '.platform/web/Chart.yaml': 'name: web' }, ['.'], ['.platform/web/Chart.yaml']],
  ['the settings of a tool', { '.circleci/config.yml': 'version: 2' }, ['.'], []],
  ['a manifest that git ignores', { ...HIDDEN, '.gitignore': '.platform/' }, ['.'], []],
  ['a manifest that is excluded', HIDDEN, ['.', '--exclude', '.platform'], []],
  ['a manifest whose folder is named', HIDDEN, ['.', '.platform'], []],
  [
    'a manifest of a kustomization',
    { ...HIDDEN, 'kustomization.yaml': 'resources: [app.yaml, .platform/prod/worker.yaml]' },
    ['.'],
    [],
  ],
  [
    'a manifest beside a folder that is named',
    { ...HIDDEN, '.platform/dev/a.yaml': configMap('a') },
    ['.', '.platform/dev'],
    ['.platform/prod/worker.yaml'],
  ],
  [
    'a manifest beside one that is used',
    { ...HIDDEN, '.platform/a.yaml': configMap('a'), 'kustomization.yaml': 'resources: [app.yaml, .platform/a.yaml]' },
    ['.'],
    ['.platform/prod/worker.yaml'],
  ],
])('a hidden folder with %s', async (_, files, args, expected) => {
  const { skipped } = await checkFiles({ 'app.yaml': configMap('app'), ...files }, ...args, '--static')
  expect(skipped).toMatchObject(expected.map((file) => ({ file, remedy: 'name the folder to check it' })))
})
