import { createHash } from 'node:crypto'
import { renderToString } from 'preact-render-to-string'
import { expect, test } from 'vitest'
import { checkYaml, HOLDS } from '../../../../../engine/check/specs/fixtures.ts'
import { DEFAULT_PAGE } from '../../../../../engine/check/specs/link.ts'
import { outputsOf } from '../../../../../tests/helpers/report-outputs.ts'
import { html } from '../page.ts'
import { counterexampleExplorer } from './explorer.ts'

const podCheck = (name) =>
  checkYaml(`steps: [{run: kubectl run ${name} --image=nginx}], expect: [{always: pods.ready().size() == 0}]`)

async function outputs(text, page = '') {
  const written = await outputsOf({ 'app/check.yaml': text }, undefined, { isStatic: false, page })
  return { ...written, page: html(written.report, 1, { readSource: () => undefined, page }) }
}

const dataIn = (markup) => JSON.parse(/class="explorer-data">(.*?)<\/script>/.exec(markup)[1])

test('a report without a counterexample has no script', async () => {
  expect((await outputs(checkYaml(HOLDS))).page).not.toMatch(/<script|script-src/)
})

test('the markup shows the violation and its timeline once, and the policy allows only the script of the page', async () => {
  const { page } = await outputs(podCheck('web'))
  expect(page).toMatch(/<li class="frame-pod is-ready[^>]*><span class="object-name">web<\/span>/)
  expect(page.match(/<li class="is-violation"/g)).toHaveLength(1)
  expect(page).toContain('Reproduce it with --seed 1')
  const [, script] = /<script>(.*)<\/script>/s.exec(page)
  expect(script).not.toMatch(/<\/script|<!--|innerHTML/i)
  const digest = createHash('sha256').update(script).digest('base64')
  expect(/content="(default-src[^"]*)"/.exec(page)[1].replace(/ style-src \S+/, '')).toBe(
    `default-src 'none'; script-src 'sha256-${digest}'; base-uri 'none'; form-action 'none'`,
  )
})

test('a secret is masked in the frames, also as the name of a Pod', async () => {
  const password = 'correct-horse-battery'
  const secret = `---\n{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {password: ${password}}}`
  const { all, page } = await outputs(`${podCheck(password)}${secret}`)
  expect(all).not.toContain(password)
  expect(dataIn(page).frames.pods.map(({ label }) => label)).toEqual(['***'])
})

test('markup in any text stays text, and what is left out is named', () => {
  const text = '</script><!--<img src=x>\u202e'
  const track = (state) => [{ label: text, changes: [{ frame: 0, state }] }]
  const frames = {
    times: [0, 1],
    violationFrame: 1,
    nodes: track({ isReady: true, isDown: false, isCordoned: false }),
    pods: track({ type: 'failing', statusText: text, restarts: 2, node: text }),
    faults: track(true),
    services: track({ type: 'all', backends: [{ pod: text, failure: text }], omittedBackends: 0 }),
    sources: track({ rate: 1, errorRate: 1, latency: { median: 1, p99: 1 }, failure: text }),
    omitted: { frames: 3, pods: 1 },
  }
  const timeline = [{ at: 1, actor: text, message: text, isViolation: true }]
  const markup = renderToString(counterexampleExplorer(text, { frames, timeline }))
  expect(markup.match(/<\/script|<!--|<img/g)).toEqual(['</script'])
  expect(dataIn(markup).frames.pods[0].label).toBe('</script><!--<img src=x>\\u202e')
  expect(markup).toContain('Not shown: 3 more moments and 1 more Pod.')
})

test.each([
  [DEFAULT_PAGE, true],
  ['https://example.com/playground/', false],
])('the text points to the report, and says whether %s needs a server', async (address, needsServer) => {
  const { text, page } = await outputs(podCheck('web'), address)
  expect(text.includes('only while `kubefold course` is running')).toBe(needsServer)
  expect(text).toContain('--report FILE.html')
  expect(page).not.toContain('--report FILE.html')
})

test('the caption of the violation is not a later entry of the same instant', () => {
  const tracks = { nodes: [], pods: [], faults: [], services: [], sources: [] }
  const markup = renderToString(
    counterexampleExplorer('web', {
      frames: { times: [0, 1], violationFrame: 1, ...tracks, omitted: {} },
      timeline: [{ at: 1, actor: 'check', message: 'no Pod is ready', isViolation: true }],
      laterTimeline: [{ at: 1, actor: 'kubelet', message: 'restarts a container' }],
    }),
  )
  expect(markup).toContain('Violation: no Pod is ready')
})
