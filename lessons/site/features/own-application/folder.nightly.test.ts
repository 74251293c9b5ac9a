/** What the lesson says of the template is true, and the downloaded folder passes its own workflow with the built command. */

import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { parse } from 'yaml'
import { judgePromise } from '#exercises/promises/judge.ts'
import { packagePaths } from '../files/workflow-package.ts'
import { templateFiles, WORKFLOW } from './folder.ts'
import { offerFor, sourceFor } from './service.ts'

const ROOT = join(import.meta.dirname, '../../../..')
const lessonFile = (name) => readFileSync(join(ROOT, 'lessons/12-beyond/your-own-application', name), 'utf8')
const WORKFLOW_PATH = '.github/workflows/kubefold.yml'
const TEMPLATE = lessonFile('scene/app.yaml')
const REPAIRED = `${TEMPLATE}          lifecycle: { preStop: { sleep: { seconds: 5 } } }\n`
const WITHOUT_PROBE = REPAIRED.replace(/ *readinessProbe:.*\n/, '')

const sourceOf = (files, language = 'en') => sourceFor(files, offerFor(files).services[0], language)

function withSlowProgram({ files, path }) {
  return { path, files: { ...files, [path]: files[path].replace('# images:', 'images:') } }
}

test.each(['en', 'zh-cn'])('the lesson in %s shows the Check and the workflow that the learner gets', (language) => {
  const { files, path } = sourceOf(templateFiles(TEMPLATE), language)
  expect(lessonFile(`${language}.mdx`)).toContain(`\`\`\`yaml\n${files[path]}\`\`\``)
  expect(lessonFile(`${language}.mdx`)).toContain(`\`\`\`yaml title="kubefold.yml"\n${WORKFLOW}\`\`\``)
})

test('the promise breaks and holds where the lesson says so', () => {
  const verdictOf = (manifests, edit = (source) => source) =>
    judgePromise(edit(sourceOf(templateFiles(manifests)))).verdict
  expect(verdictOf(TEMPLATE)).toBe('broken')
  expect(verdictOf(WITHOUT_PROBE)).toBe('kept')
  expect(verdictOf(WITHOUT_PROBE, withSlowProgram)).toBe('broken')
  expect(verdictOf(REPAIRED, withSlowProgram)).toBe('kept')
  expect(verdictOf(REPAIRED.replace('replicas: 2', 'replicas: 1'), withSlowProgram)).toBe('broken')
})

test('an unknown image without a readiness probe has a run that breaks the promise', () => {
  const manifests = WITHOUT_PROBE.replace('nginx:1.27', 'registry.example/you/my-app:1.0')
  expect(judgePromise(sourceOf(templateFiles(manifests))).verdict).toBe('broken')
})

test.each([
  ['the template', templateFiles(REPAIRED)],
  ['a folder with its manifests at the top', { 'app.yaml': REPAIRED }],
])('the download of %s passes the check of its own workflow', (_name, brought) => {
  const { files } = sourceOf(brought)
  expect(Object.keys(files).sort()).toEqual([WORKFLOW_PATH, 'checks/my-app.yaml', ...Object.keys(brought)].sort())
  expect(packagePaths(files)).toEqual(['kubefold-cli.tgz'])

  const folder = mkdtempSync(join(tmpdir(), 'kubefold-download-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  // The workflow runs in a checkout.
  expect(spawnSync('git', ['init', '--quiet'], { cwd: folder }).status).toBe(0)
  const [program, ...args] = parse(files[WORKFLOW_PATH]).jobs.check.steps.at(-1).run.split(' ')
  expect(program).toBe('kubefold')
  const { status, stdout } = spawnSync(process.execPath, [join(ROOT, 'cli/bin/kubefold.js'), ...args], {
    cwd: folder,
    encoding: 'utf8',
  })
  expect(stdout).toContain('Check my-app: 3 held')
  expect(status).toBe(0)
})
