/** The project's own workflow runs all that `.ci/run` does. */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { parse } from 'yaml'

const read = (path: string): string => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8')

const STAGES = /^readonly STAGES=\((.+)\)$/m.exec(read('.ci/run'))![1]!.split(' ')

test('the workflow has a job for each stage', () => {
  const { matrix } = parse(read('.github/workflows/ci.yml')).jobs.stage.strategy
  expect(matrix.stage.toSorted()).toEqual(STAGES.toSorted())
})

test('each suite of tests is a stage', () => {
  const scripts = Object.keys(JSON.parse(read('package.json')).scripts)
  const suites = scripts.filter((name) => name.startsWith('test:')).map((name) => name.slice('test:'.length))
  expect(STAGES).toEqual(expect.arrayContaining(suites))
})

test('without micromamba, the stage `remote` stops at once and says what to install', () => {
  const bin = mkdtempSync(join(tmpdir(), 'kubefold-path-'))
  onTestFinished(() => rmSync(bin, { recursive: true }))
  const script = 'for tool in bash dirname mktemp rm; do ln -s "$(command -v $tool)" "$1"; done; PATH=$1 .ci/run remote'
  const { status, stdout, stderr } = spawnSync('bash', ['-c', script, 'bash', bin], { encoding: 'utf8' })
  expect({ status, stdout }).toEqual({ status: 2, stdout: '' })
  expect(stderr).toContain('needs micromamba to install kubernetes-helm kubernetes-server kubernetes-client etcd')
})
