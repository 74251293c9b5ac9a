/** The folder that the lesson leaves for the download has a workflow, and that workflow's check passes with the built command. */

import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { parse } from 'yaml'
import { readSources } from '#exercises/versions/disk.ts'
import { loadScene } from '#exercises/versions/sources.ts'
import { packagePaths } from '../../site/features/files/workflow-package.ts'
import { exerciseWorld } from '../../site/session/worker/exercise.ts'
import { fileIn, filesIn } from '../../site/session/worker/home.ts'
import { commandOf, parseSteps, runStep } from '../../transcript.ts'
import '#engine/parts/index.ts'

const ROOT = join(import.meta.dirname, '../../..')
const SCENE = 'lesson:beyond/your-own-application'
const WORKFLOW = 'my-app/.github/workflows/kubefold.yml'

test('the downloaded folder passes the check of its own workflow', () => {
  // These commands write no file, and take most of the time.
  const steps = parseSteps(readFileSync(join(import.meta.dirname, 'en.mdx'), 'utf8')).filter(
    (step) => !/^kube(ctl|fold) /.test(commandOf(step) ?? ''),
  )
  const world = steps.reduce(runStep, exerciseWorld(loadScene(SCENE, readSources(ROOT).get(SCENE)!)))
  const paths = filesIn(world)
  expect(paths.filter((path) => path.startsWith('.'))).toEqual([])
  expect(paths.filter((path) => path.startsWith('my-app/'))).toEqual([
    WORKFLOW,
    'my-app/checks/release.yaml',
    'my-app/deploy/app.yaml',
  ])

  expect(packagePaths({ [WORKFLOW]: fileIn(world, WORKFLOW)! })).toEqual(['my-app/kubefold-cli.tgz'])

  const folder = mkdtempSync(join(tmpdir(), 'kubefold-download-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const path of paths) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), fileIn(world, path)!)
  }
  const [program, ...args] = parse(fileIn(world, WORKFLOW)!).jobs.check.steps.at(-1).run.split(' ')
  expect(program).toBe('kubefold')
  const { status, stdout } = spawnSync(process.execPath, [join(ROOT, 'cli/bin/kubefold.js'), ...args], {
    cwd: join(folder, 'my-app'),
    encoding: 'utf8',
  })
  expect(stdout).toContain('Check release: 3 held')
  expect(status).toBe(0)
})
