import { expect, test } from 'vitest'
import '../../parts/index.ts'
import { deployment } from '../../../tests/helpers/check-fixtures.ts'
import { HOME } from '../../cluster/terminal/terminal.ts'
import { checkYaml, configMapYaml } from '../checks/fixtures.ts'
import { sourceOptionsOf } from '../checks/playback/source.ts'
import { runCheck } from '../checks/run-check.ts'
import { isFolder, memoryFiles } from '../model/files/file-tree.ts'
import { summarizeCheck } from '../model/results/check-result.ts'
import { kubefold, runKubefold } from './command.ts'

const expecting = (expectation: string) => checkYaml(`duration: 1s, expect: [{${expectation}}]`)
const tree = memoryFiles({
  'held.yaml': expecting('always: "true"'),
  'broken.yaml': expecting('steady: 1 / 0'),
  'untested.yaml': expecting('sometimes: "false"'),
  'invalid.yaml': 'a: [',
  'empty.yaml': '',
  'app/deep/a.yaml': configMapYaml('a'),
  'app/README': 'a: [',
  'docs/README': '',
  'web.yaml': deployment({ replicas: 1, image: 'nginx:latest' }),
  'crash.yaml': checkYaml(
    'manifests: [web.yaml], duration: 1s, faults: {kinds: [PodDeletion]}, expect: [{always: "pods.ready().exists(p, !has(p.metadata.deletionTimestamp))"}]',
  ),
  'two/a/kustomization.yaml': 'resources: [web.yaml]',
  'two/a/web.yaml': deployment({ replicas: 1, image: 'nginx:1.27' }),
  'two/b/kustomization.yaml': 'resources: [web.yaml]',
  'two/b/web.yaml': deployment({ replicas: 1, image: 'nginx:1.27' }),
  'account.yaml': `apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: shop-web}
---
apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec: {serviceAccountName: shop-web-sa, containers: [{name: a, image: "acme/web:1"}]}`,
  'job.yaml':
    'apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec: {restartPolicy: Never, containers: [{name: a, image: "busybox:1.36", command: ["false"]}]}',
})
const shellFilesOf = (tree) => ({
  stat: (path) => tree.stat(path) && { kind: isFolder(tree, path) ? 'directory' : 'file', size: tree.stat(path).size },
  list: (path) => (isFolder(tree, path) ? tree.list(path) : { failure: 'Not a directory' }),
  read: (path) => new TextDecoder().decode(tree.read(path)),
})
const files = shellFilesOf(tree)
const run = (args: string) =>
  kubefold.run(null, { type: 'start' }, { files, directory: '/', argv: ['kubefold', ...args.split(' ')] })[1]

test.each([
  ['held.yaml', 0, 'Check a: 1 held; 1 run.'],
  ['held.yaml --runs 2', 0, 'Check a: 1 held; 2 runs.'],
  ['broken.yaml --runs 1', 1, 'Check a: 1 broken; 1 run.'],
  ['untested.yaml', 4, 'Check a: 1 not reached; 1 run.'],
  ['invalid.yaml --runs 100000', 1, 'Failed: 1 error.'],
  ['app', 0, 'Passed.'],
  ['web.yaml', 0, 'Passed: 1 piece of advice. Add --verbose for the details.'],
  ['job.yaml', 1, 'Failed: 1 error.'],
  ['held.yaml --find-fixes', 0, 'Passed.'],
  ['held.yaml --each app/', 0, 'app/deep/a.yaml  held'],
  ['broken.yaml --each app', 1, 'app/deep/a.yaml  broken: steady 1 / 0'],
  ['untested.yaml --each app', 4, expect.stringContaining('a.yaml  unknown: ')],
])('kubefold check %s exits with %i', (args, code, line) => {
  const { exit, stdout } = run(`check ${args}`)
  expect([exit, stdout.split('\n')]).toEqual([code, expect.arrayContaining([line])])
})

test.each([
  ['none', 'there is no file or folder "none"'],
  ['empty.yaml', 'nothing to check: found no Kubernetes objects in empty.yaml\n  skipped empty.yaml: empty'],
  ['docs', 'nothing to check: found no Kubernetes objects in docs'],
  ['app --runs 0', '--runs must be from 1 to 100000'],
  ['app --runs 100001', '--runs must be from 1 to 100000'],
  [
    'app --fix',
    '--fix needs the kubefold that you install on your computer. Here, print the changes with --find-fixes, and make them yourself.',
  ],
  [
    'app --each app --find-fixes',
    '--find-fixes cannot be combined with --each, which replaces the manifests. Remove one of the two',
  ],
  [
    'app --report=a.html',
    '--report needs the kubefold that you install on your computer. Here, read the timeline in the output.',
  ],
  ['app --each app', '--each: there is no Check in app'],
  ['app --fail-on all', '--fail-on must be error, warning or advice, not "all"'],
])('kubefold check %s is a usage error', (args, message) => {
  expect(run(`check ${args}`)).toEqual({ exit: 2, stderr: `kubefold: ${message}\n` })
})

test.each(['check', 'lint app', 'init --check --stdout a b'])('kubefold %s prints the usage', (args) => {
  expect(run(args)).toEqual({ exit: 2, stderr: expect.stringMatching(/^usage: kubefold check/) })
})

test.each(['crash.yaml', './crash.yaml', '/crash.yaml'])('--find-fixes prints the diff for %s', (path) => {
  const { exit, stdout } = run(`check ${path} --find-fixes --runs 8`)
  expect(exit).toBe(1)
  expect(stdout).toMatch(/Verified fix for Check a\n.*--- \/?web.yaml\n.*\+.*replicas: 2/s)
  expect(stdout).not.toContain('Not searched')
})

test('kubefold risks examines one application, and suggests no flag that writes files', () => {
  const { stdout } = run('risks two --application two/b')
  expect(stdout).toMatch(/^Examined two\/b\..*Not examined: 1 other application \(two\/a\)/s)
  expect(stdout).not.toMatch(/kubefold risks .*--(?:fix|save|report)/)
  expect(run('risks two --fix')).toEqual({ exit: 2, stderr: expect.stringContaining('install on your computer') })
})

test('kubefold init --check --stdout prints a Check whose paths start at the working directory', () => {
  const { exit, stdout } = run('init --check --stdout web.yaml')
  expect(exit).toBe(0)
  expect(stdout).toContain('metadata: {name: web}\nspec:\n  manifests:\n  - web.yaml\n')
})

test.each([
  ['--check web.yaml', 'init needs the kubefold that you install on your computer to write a file'],
  ['--stdout web.yaml', 'init needs the kubefold that you install on your computer to write a file'],
  ['--check --stdout none', 'there is no file or folder "none"'],
  ['--check --stdout app/deep', '"app/deep" has no workload'],
])('kubefold init %s is a usage error', (args, message) => {
  expect(run(`init ${args}`)).toEqual({ exit: 2, stderr: expect.stringContaining(`kubefold: ${message}`) })
})

test.each([
  ['two', true],
  ['two/a', false],
])('kubefold init says which application of %s it chose only if there are several', (path, hasSeveral) => {
  const { stderr = '' } = run(`init --check --stdout ${path}`)
  expect(stderr.includes('is the largest application')).toBe(hasSeveral)
})

test('a doubt is a question, in the words of the installed command', () => {
  const { exit, stdout } = run('check account.yaml')
  expect(exit).toBe(0)
  expect(stdout).toMatch(/^Assumed: your images work like their stand-ins \(acme\/web:1\)/m)
  expect(stdout).toMatch(/^Question: Does your cluster have ServiceAccount default\/shop-web-sa\?\n {4}Reason: /m)
  expect(stdout).toMatch(/^Passed: 1 finding awaits an answer\./m)
  expect(run('check app').stdout).not.toMatch(/Question|kubefold\.yaml/)
})

test.each(['check app', 'init', 'risks app'])('kubefold %s names a bad flag above the usage', (args) => {
  const stderr = expect.stringMatching(/^kubefold: unknown flag: --mutat\nusage: kubefold check/)
  expect(run(`${args} --mutat`)).toEqual({ exit: 2, stderr })
})

test("the home directory is checked without kubefold's samples, unless they are named", () => {
  const own = shellFilesOf(memoryFiles({ 'mine.yaml': configMapYaml('a'), 'sample.yaml': configMapYaml('b') }, HOME))
  const stat = (path) => own.stat(path) && { ...own.stat(path), isSample: path.endsWith('sample.yaml') }
  const outputOf = (...paths) =>
    runKubefold({ files: { ...own, stat }, directory: HOME, argv: ['kubefold', 'check', ...paths] }).out
  expect(outputOf('.')).toMatch(/^Checked 1 object from 1 file/)
  expect(outputOf('mine.yaml', 'sample.yaml')).toMatch(/^Checked 2 objects from 2 files/)
})

test('the source of a watched Check has the Config at its root, so that the page replays the same runs', () => {
  const contents = {
    'shop/kubefold.yaml': '{apiVersion: kubefold/v1, kind: Config, cluster: {existing: [cluster.yaml]}}',
    'shop/cluster.yaml': configMapYaml('a'),
    'shop/checks/a.yaml': expecting('always: "configmaps.exists(one, one.metadata.name == \'a\')"'),
  }
  const outcomes = []
  const onResult = (source, result) =>
    outcomes.push([
      Object.keys(source.files).sort(),
      summarizeCheck(result),
      summarizeCheck(runCheck(sourceOptionsOf(source))),
    ])
  const host = {
    files: shellFilesOf(memoryFiles(contents, HOME)),
    directory: HOME,
    argv: ['kubefold', 'check', 'shop/checks'],
  }
  runKubefold(host, { optionsFor: () => ({}), onResult })
  const verdict = 'Check a: 1 held; 1 run'
  expect(outcomes).toEqual([[['checks/a.yaml', 'cluster.yaml', 'kubefold.yaml'], verdict, verdict]])
})

test('a command that is repeated sees each change of the files that it reads', () => {
  const exitWith = (contents) => {
    const host = { files: shellFilesOf(memoryFiles(contents)), directory: '/', argv: ['kubefold', 'check', 'checks'] }
    return kubefold.run(null, { type: 'start' }, host)[1].exit
  }
  const held = { 'checks/a.yaml': expecting('always: "true"') }
  const edited = { 'checks/a.yaml': expecting('always: "false"') }
  const extended = { ...held, 'checks/b.yaml': expecting('always: "false"') }
  expect([held, edited, held, extended, {}, held].map(exitWith)).toEqual([0, 1, 0, 1, 2, 0])
})
