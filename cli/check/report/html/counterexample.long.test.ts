import { createHash } from 'node:crypto'
import { renderToString } from 'preact-render-to-string'
import { expect, test } from 'vitest'
import { brokenRun } from '#shared/player/fixtures.ts'
import { checkYaml, HOLDS } from '../../../../engine/check/checks/fixtures.ts'
import { DEFAULT_PAGE } from '../../../../engine/check/checks/link.ts'
import { outputsOf } from '../../../../tests/helpers/report-outputs.ts'
import { counterexamplePlayer } from './counterexample.ts'
import { html } from './page.ts'

const podCheck = (name) =>
  checkYaml(`steps: [{run: kubectl run ${name} --image=nginx}], expect: [{always: pods.ready().size() == 0}]`)

async function outputs(text, page = '') {
  const written = await outputsOf({ 'app/check.yaml': text }, undefined, {
    isStatic: false,
    recordsPlaybacks: true,
    page,
  })
  return { ...written, page: html(written.report, 1, { readSource: () => undefined, page }) }
}

const dataIn = (markup) => JSON.parse(/type="application\/json">(.*?)<\/script>/.exec(markup)[1]).run

test('a report without a counterexample has no script', async () => {
  expect((await outputs(checkYaml(HOLDS))).page).not.toMatch(/<script|script-src/)
})

test('the markup shows the violation and its timeline once, and the policy allows only the script of the page', async () => {
  const { page } = await outputs(podCheck('web'))
  expect(page).toMatch(/data-kind="Pod"[^>]*data-id="web"|data-id="web"[^>]*data-kind="Pod"/)
  expect(page.match(/player-moment is-violation"/g)).toHaveLength(1)
  expect(page).not.toContain(' style="')
  expect(page.match(/<li class="is-violation"/g)).toHaveLength(1)
  expect(page).toContain('Reproduce it with --seed 1')
  const [, script] = /<script>(.*)<\/script>/s.exec(page)
  expect(script).not.toMatch(/<\/script|<!--/i)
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
  const markup = renderToString(counterexamplePlayer({ run: brokenRun(text) }))
  expect(markup.match(/<\/script|<!--|<img/g)).toEqual(['</script'])
  expect(dataIn(markup).frames.pods[0].label).toBe('</script><!--<img src=x>\\u202e')
  expect(markup).toMatch(/Not shown.*1 more object · 3 more changes/)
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

test('each counterexample is played in its own finding', async () => {
  const { page } = await outputs(
    checkYaml(
      `steps: [{run: kubectl run web --image=nginx}], expect: [{name: late, always: pods.ready().size() == 0}, {name: early, always: pods.size() == 0}]`,
    ),
  )
  const findings = page
    .split('id="checks"')[0]
    .matchAll(/(late|early)\S* is broken.*?class="player not-content"[^>]*aria-label="(\w+)".*?<\/script>/gs)
  expect([...findings].map(([, finding, player]) => `${finding} ${player.toLowerCase()}`).sort()).toEqual([
    'early early',
    'late late',
  ])
})
