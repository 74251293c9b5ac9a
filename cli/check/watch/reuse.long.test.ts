/** A run of `--watch` takes over what a save cannot reach, and still reports what a fresh check does. */
import { expect, test } from 'vitest'
import { memoryFiles } from '../../../engine/check/model/files/file-tree.ts'
import { allFindings } from '../../../engine/check/report/results/findings.ts'
import { gitopsRepository, IMAGE_EDIT } from '../../../tests/bench/gitops-repository.ts'
import { parseFlags } from '../../arguments/command.ts'
import { check, watchedCommand } from '../../subcommands/check.ts'
import type { WatchedCommand } from './session.ts'

const FILES = gitopsRepository({ applications: 8, environments: 2, unusedHelpers: 2 })
const OVERLAY = FILES[IMAGE_EDIT.file]!
const NEW_IMAGE = { [IMAGE_EDIT.file]: OVERLAY.replace(IMAGE_EDIT.from, 'newTag: latest') }
const INVALID = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: extra}\ndata: {not a key: x}\n'

const EDITS: readonly Record<string, string>[] = [
  {},
  NEW_IMAGE,
  { 'charts/shop/templates/extra.yaml': INVALID },
  { 'charts/shop/templates/extra.yaml': `# moved\n${INVALID}` },
  { 'charts/shop/templates/extra.yaml': `# moved\n${INVALID}`, [IMAGE_EDIT.file]: 'resources: [' },
  { 'apps/service-0/base/kustomization.yaml': 'resources: [' },
  { '.sourceignore': 'apps/service-0/base\n' },
  { 'loose/extra.yaml': INVALID },
  {},
]

test('the report after each edit equals that of a fresh check', async () => {
  const start = (): WatchedCommand => watchedCommand(parseFlags(check, ['.', '--watch', '--static', '--no-cache']))
  const watched = start()
  for (const edit of EDITS) {
    const reportOf = async (command: WatchedCommand) =>
      (await command.check({ files: memoryFiles({ ...FILES, ...edit }, '/repo'), findConfig: () => undefined })).report
    const report = await reportOf(watched)
    expect(JSON.stringify(report, null, 1)).toBe(JSON.stringify(await reportOf(start()), null, 1))
    expect(allFindings(report).filter(({ rule }) => rule === 'unlisted-file')).toEqual([])
  }
}, 60_000)
