import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import '../../engine/parts/index.ts'
import { configMap } from '../../engine/check/load/discovery/fixtures.ts'
import { restrictedFiles } from '../../engine/check/load/files/read-gate.ts'
import { checkOn } from '../../engine/library/check.ts'
import { diskFiles } from '../disk/files.ts'
import { writeOutput } from '../disk/write-output.ts'
import { findConfig } from './find-config.ts'

const MARKER = 'Private_Marker'

/** A repository beside private files. A value that starts with `->` is a symbolic link, and `ROOT` is the folder of both. */
function machineWith(files, { hasGit = true } = {}) {
  const root = realpathSync(mkdtempSync(join(tmpdir(), 'kubefold-')))
  onTestFinished(() => rmSync(root, { recursive: true }))
  const all = {
    'private/text': MARKER,
    'private/values.yaml': `name: ${MARKER}\n`,
    'private/app.yaml': configMap(MARKER),
    'private/config.yaml': `${MARKER}: true\n`,
    'private/base/kustomization.yaml': 'resources: [app.yaml]',
    'private/base/app.yaml': configMap(MARKER),
    'private/chart/Chart.yaml': '{apiVersion: v2, name: inner, version: 1.0.0}',
    'private/chart/templates/app.yaml': configMap(MARKER),
    ...(hasGit && { 'repo/.git/config': MARKER }),
    ...Object.fromEntries(Object.entries(files).map(([path, text]) => [`repo/${path}`, text])),
  }
  for (const [path, text] of Object.entries(all)) {
    mkdirSync(dirname(join(root, path)), { recursive: true })
    const content = text.replaceAll('ROOT', root)
    if (content.startsWith('->')) symlinkSync(content.slice(2), join(root, path))
    else writeFileSync(join(root, path), content)
  }
  return root
}

function outputOf(root, path = 'repo', options = {}) {
  try {
    const input = { paths: [join(root, path)] }
    return JSON.stringify(checkOn({ files: diskFiles, findConfig }, input, { static: true, ...options }))
  } catch (error) {
    return error.message
  }
}

const generator = (path) => ({
  'target.yaml': configMap('target'),
  'kustomization.yaml': `resources: [target.yaml]
configMapGenerator: [{name: source, files: ["text=${path}"]}]
replacements:
- source: {kind: ConfigMap, name: source, fieldPath: data.text}
  targets: [{select: {name: target}, fieldPaths: [metadata.name]}]`,
})

const chart = (name, dependencies = '[]') => ({
  'chart/Chart.yaml': `{apiVersion: v2, name: web, version: 1.0.0, dependencies: ${dependencies}}`,
  'chart/templates/app.yaml': `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\n`,
})

const ESCAPES = {
  'a generator with an absolute path': generator('ROOT/private/text'),
  'a generator with ../': generator('../private/text'),
  'a generator with a link': { ...generator('link'), link: '->../private/text' },
  'a generator with a linked folder': { ...generator('link/text'), link: '->../private' },
  'a base': { 'kustomization.yaml': 'resources: [../private/base]' },
  'a link in a chart': { ...chart('{{ .Files.Get "link" }}'), 'chart/link': '->ROOT/private/text' },
  'a linked values.yaml': { ...chart('{{ .Values.name }}'), 'chart/values.yaml': '->ROOT/private/values.yaml' },
  'a file:// dependency': chart('web', '[{name: inner, version: 1.0.0, repository: "file://../../private/chart"}]'),
  'a linked manifest': { 'app.yaml': '->../private/app.yaml' },
  'a linked folder': { apps: '->../private/base' },
  'values in the Config': {
    ...chart('{{ .Values.name }}'),
    'kubefold.yaml': 'sources: [{chart: chart, values: [../private/values.yaml]}]',
  },
  'a linked Config': { 'kubefold.yaml': '->../private/config.yaml' },
  'a source in the Config': { 'kubefold.yaml': 'sources: [../private/app.yaml]' },
}

describe.each([true, false])('with a git work tree: %s', (hasGit) => {
  test.each(Object.entries(ESCAPES))('%s cannot read outside, unless that is allowed', (_, files) => {
    const root = machineWith(files, { hasGit })
    expect(outputOf(root)).not.toContain(MARKER)
    expect(outputOf(root)).toContain('--allow-path')
    expect(outputOf(root, 'repo', { allowPaths: [join(root, 'private')] })).toContain(MARKER)
  })
})

test.each([
  ['a generator', generator('.git/config')],
  ['a link', { ...chart('{{ .Files.Get "link" }}'), 'chart/link': '->../.git/config' }],
])('%s cannot read .git, whatever is allowed', (_, files) => {
  const root = machineWith(files)
  const output = outputOf(root, 'repo', { allowPaths: [root, join(root, 'repo/.git')] })
  expect(output).not.toContain(MARKER)
  expect(output).toContain("git's own folder")
})

test('a git folder under another name is protected too', () => {
  const files = { ...generator('data/config'), '.git': 'gitdir: data\n', 'data/config': MARKER }
  expect(outputOf(machineWith(files, { hasGit: false }))).toContain("git's own folder")
})

test.each([
  ['the named folder', { deploy: '->../private' }, 'repo/deploy'],
  ['the named file', { 'app.yaml': '->../private/app.yaml' }, 'repo/app.yaml'],
  ['the Config', { 'kubefold.yaml': '->../private/values.yaml' }, 'repo'],
])('a committed link in place of %s is not followed', (_, files, path) => {
  expect(outputOf(machineWith(files), path)).toMatch(/leads outside the git work tree/)
})

test('a link whose real path is too long to resolve is not followed', () => {
  const root = machineWith(generator('0/1/2/link'))
  const deep = Array(8).fill('d'.repeat(200)).join('/')
  let folder = join(root, 'repo')
  for (const name of ['0', '1', '2']) {
    mkdirSync(join(folder, deep), { recursive: true })
    symlinkSync(deep, join(folder, name))
    folder = join(folder, name)
  }
  symlinkSync(join(root, 'private/text'), join(folder, 'link'))
  // These folders can be removed only through the links.
  onTestFinished(() => {
    for (const above of ['repo/0/1', 'repo/0']) rmSync(join(root, above, deep.slice(0, 200)), { recursive: true })
  })
  expect(outputOf(root)).not.toContain(MARKER)
  expect(outputOf(root)).toContain('path-not-allowed')
})

test('without a work tree, a Config that the user names may be a link', () => {
  const root = machineWith({ 'kubefold.yaml': '->../private/config.yaml' }, { hasGit: false })
  const configFile = join(root, 'repo/kubefold.yaml')
  const files = restrictedFiles(diskFiles, { paths: [join(root, 'repo')], configFile, named: [configFile] })
  expect(files.refusal(configFile)).toBeUndefined()
})

test('a Check cannot name manifests outside', () => {
  const check = `{apiVersion: kubefold/v1, kind: Check, metadata: {name: a}, spec: {manifests: [../private/app.yaml], expect: [{eventually: ready}]}}`
  expect(outputOf(machineWith({ 'check.yaml': check }), 'repo', { static: false })).toMatch(
    /manifests\[0\].*--allow-path/,
  )
})

test('the whole work tree and a named values file can be read', () => {
  const root = machineWith({
    ...chart('{{ .Values.name }}-{{ .Files.Get "link" }}'),
    'chart/link': '->../a',
    a: 'shared',
  })
  expect(outputOf(root, 'repo/chart', { values: [join(root, 'private/values.yaml')] })).toContain(`${MARKER}-shared`)
})

test('a refusal does not tell whether the file exists', () => {
  const root = machineWith({ present: '->../private/text', absent: '->../private/none' })
  const files = restrictedFiles(diskFiles, { paths: [join(root, 'repo')] })
  expect(files.refusal(join(root, 'repo/absent'))).toBeDefined()
  expect(files.refusal(join(root, 'repo/absent'))).toBe(files.refusal(join(root, 'repo/present')))
})

test.each(['../private/text', '../private/new', '.git/config'])(
  'a report is not written through a link to %s',
  (to) => {
    const root = machineWith({ 'report.md': `->${to}` })
    expect(() => writeOutput(join(root, 'repo/report.md'), 'report')).toThrow('a symbolic link in the repository')
    expect(readFileSync(join(root, 'private/text'), 'utf8')).toBe(MARKER)
  },
)
