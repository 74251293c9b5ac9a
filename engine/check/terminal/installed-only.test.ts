import { expect, test } from 'vitest'
import { noFiles, textFile } from '../../images/file-tree.ts'
import '../../parts/index.ts'
import { setSorted } from '../../std/sorted.ts'
import { withInstalledNote } from './installed-only.ts'
import { runSearchCommand, type SearchCommandOutput } from './search-command.ts'

test.each([
  ['Add --fix to write these changes. Add --verbose.', '`--fix`'],
  ['Add --fetch, or run "kubefold fetch" once. Add --fetch.', '`--fetch`, `kubefold fetch`'],
  ['(to replace them with facts, run `kubefold init` and edit kubefold.yaml)', '`kubefold init`'],
  ['helm template --set a=b | kubefold check -', '`kubefold check -`'],
  ['Run "helm dependency build", or add --fetch.', '`--fetch`'],
])('the note on %s names %s', (out, names) => {
  expect(withInstalledNote({ out }).out).toContain(`This report mentions ${names}, for which`)
})

test.each([
  'To search for a verified fix: kubefold check . --seed=2 --find-fixes',
  'Next, begin a Check of your own: kubefold init --check --stdout web',
  '  0s  kubectl rollout status deployment/web --timeout=60s',
  '   12 |   args: [--config, /etc/web]',
])('%s needs no note', (out) => {
  expect(withInstalledNote({ out })).toEqual({ out })
})

const CHECK = `{apiVersion: kubefold/v1, kind: Check, metadata: {name: a}, spec: {runs: 1, duration: 1s, expect: [{always: "false"}]}}`

const run = (line: string): SearchCommandOutput =>
  runSearchCommand({ argv: line.split(' '), directory: '/', files: setSorted(noFiles, '/a.yaml', textFile(CHECK)) })

test('a broken Check gets no link to a server on this machine', () => {
  const { out } = run('kubefold check a.yaml --verbose')
  expect(out).toContain('1 broken')
  expect(out).not.toMatch(/127\.0\.0\.1|kubefold course/)
  expect(out).toContain('This report mentions `--report`')
})

test.each(['kubefold check a.yaml --static', 'kubefold risks . --time=1m', 'kubefold explain latest-tag'])(
  '%s says that it needs the installed command',
  (line) => expect(run(line)).toMatchObject({ code: 2, err: expect.stringContaining('install on your computer') }),
)
