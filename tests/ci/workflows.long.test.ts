/** The project's own CI runs every test file, and its workflows run all that `.ci/run` does. */
import { execFileSync, spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { lazy } from '../../engine/std/cache.ts'
import manifest from '../../package.json' with { type: 'json' }

/** A copy of `.ci/` whose programs only print their command lines. */
function withFakePrograms<Result>(programs: readonly string[], use: (root: string) => Result): Result {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'kubefold-ci-'))
  cpSync('.ci', join(folder.path, '.ci'), { recursive: true })
  mkdirSync(join(folder.path, 'bin'))
  for (const program of programs)
    writeFileSync(join(folder.path, program), '#!/bin/sh\necho "$(basename "$0") $*"\n', { mode: 0o755 })
  return use(folder.path)
}

const dryRun = (...args: string[]) =>
  withFakePrograms(['.ci/install', 'bin/npm', 'bin/npx', 'bin/node'], (root) => {
    const env = { PATH: `${root}/bin:${process.env.PATH}` }
    return spawnSync('bash', ['.ci/run', ...args], { cwd: root, env, encoding: 'utf8' })
  })

const stagesOf = (...args: string[]): string[] => dryRun(...args).stdout.match(/(?<=^== )\w+(?= \(at)/gm)!

/** Asks Vitest which files the commands of `.ci/run` select. */
function filesOf(...args: string[]): string[] {
  const commands = dryRun(...args).stdout.replace(/^npm test$/m, manifest.scripts.test.replaceAll('"', ''))
  const projects = [...commands.matchAll(/vitest run --project (.+)/g)].map(([, name]) => `--project=${name}`)
  const list = ['node_modules/vitest/vitest.mjs', 'list', '--filesOnly', '--json', ...projects]
  const listed = JSON.parse(execFileSync(process.execPath, list, { encoding: 'utf8' }))
  return listed.map(({ file }) => relative('.', file)).sort()
}

const testFiles = lazy(() => {
  const list = ['ls-files', '--cached', '--others', '--exclude-standard', '*.test.*', '*.spec.*']
  return execFileSync('git', list, { encoding: 'utf8' }).trim().split('\n').sort()
})

const gateFiles = lazy(() => filesOf())

test('`.ci/run all` runs every test file once', () => {
  expect(filesOf('all')).toEqual(testFiles())
})

test('the gate runs every test file but the nightly ones and those of `remote`', () => {
  expect(gateFiles()).toEqual(testFiles().filter((file) => !/\.nightly\.test\.ts$|^tests\/remote\//.test(file)))
})

test.each(['tests/compatibility/', 'tests/package/'])('the gate runs all of %s', (folder) => {
  const isInFolder = (file: string) => file.startsWith(folder)
  expect(testFiles().some(isInFolder)).toBe(true)
  expect(gateFiles().filter(isInFolder)).toEqual(testFiles().filter(isInFolder))
})

test('named stages run alone, and an unknown one stops the run before anything is installed', () => {
  expect(stagesOf('lint', 'test')).toEqual(['lint', 'test'])
  expect(stagesOf('all', 'remote')).toEqual(['remote'])
  expect(dryRun('lint', 'tests')).toMatchObject({
    status: 2,
    stdout: '',
    stderr: expect.stringContaining('no stage "tests"'),
  })
})

const jobsOf = (workflow: string) => parse(readFileSync(`.github/workflows/${workflow}.yml`, 'utf8')).jobs

test('the workflow has a job for each stage', () => {
  expect(jobsOf('ci').stage.strategy.matrix.stage.toSorted()).toEqual(stagesOf('all').toSorted())
})

test.each(['nightly', 'release'])('the workflow %s asks for all tests', (workflow) => {
  expect(jobsOf(workflow).ci).toEqual({ uses: './.github/workflows/ci.yml', with: { all: true } })
})

test('each suite of tests is a stage', () => {
  const scripts = Object.keys(manifest.scripts)
  const suites = scripts.filter((name) => name.startsWith('test:')).map((name) => name.slice('test:'.length))
  expect(stagesOf()).toEqual(expect.arrayContaining(suites))
})

test('without micromamba, the stage `remote` stops at once and says what to install', () => {
  const script = 'for tool in bash dirname; do ln -s "$(command -v $tool)" bin; done; PATH=$PWD/bin .ci/run all remote'
  const { status, stdout, stderr } = withFakePrograms([], (cwd) =>
    spawnSync('bash', ['-c', script], { cwd, encoding: 'utf8' }),
  )
  expect({ status, stdout }).toEqual({ status: 2, stdout: '' })
  expect(stderr).toContain('needs micromamba to install kubernetes-helm kubernetes-server kubernetes-client etcd')
})
