/** The page fetches nothing without asking, runs no injected script, and stays usable after a runaway command. */
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { replayLink } from '../../engine/check/checks/link.ts'
import { presetWorld } from '../../engine/cluster/presets/presets.ts'
import { chooseInMenu, runCommand, type Site, startCommand, startSite, waitForOutput, waitForPrompt } from './site.ts'
import '../../engine/parts/index.ts'

let site: Site

beforeAll(async () => {
  site = await startSite()
})
afterEach(() => site.closePages())
afterAll(() => site.close())

/** The browser answers requests for it from a mock, so none leaves the machine. */
const URL = 'https://manifests.example.com/note.txt'

async function openWithMock(path: string) {
  const { page, context } = await site.open('/404.html')
  const requests: string[] = []
  await context.route(URL, (route) => {
    requests.push(route.request().url())
    return route.fulfill({ body: 'from the mock\n', headers: { 'access-control-allow-origin': '*' } })
  })
  await page.goto(site.address + path)
  await waitForPrompt(page)
  return { page, requests }
}

test('a link that contains a curl command replays without any request', async () => {
  const { now, factCount } = presetWorld('one-node', 1)
  const fact = { type: 'line/entered', terminal: 'main', line: `curl -sS ${URL}` }
  const shared = {
    version: 2,
    preset: 'one-node',
    seed: 1,
    until: now + 5000,
    deeds: [{ at: now, happened: factCount, fact }],
  }
  const { page, requests } = await openWithMock(replayLink(shared, 'playground/'))
  await waitForOutput(page, /Could not resolve host/)
  await runCommand(page, 'echo still-$((1+1))')
  await waitForOutput(page, /still-2/)
  expect(requests).toEqual([])
})

test('a live fetch asks first, and the shared link says that it contains the response', async () => {
  const { page, requests } = await openWithMock('playground/')
  await startCommand(page, `for i in 1 2 3; do curl -sS ${URL}; done; echo denied-$i`)
  await page.getByRole('button', { name: 'Deny' }).click()
  await waitForOutput(page, /denied-3/)
  expect(requests).toEqual([])
  await startCommand(page, `curl -sS ${URL}`)
  await page.getByRole('button', { name: 'Allow once' }).click()
  await waitForOutput(page, /from the mock/)
  expect(requests).toEqual([URL])
  await chooseInMenu(page, 'Share a link')
  await page.getByText(`these files: ${URL}`).waitFor()
})

test('the Content-Security-Policy blocks an injected script', async () => {
  const { page } = await site.open('/playground/')
  await expect(page.addScriptTag({ content: 'document.title = "injected"' })).rejects.toThrow(/Content Security Policy/)
  expect(await page.title()).not.toBe('injected')
})

test('the terminal works after runaway commands', async () => {
  const { page, complaints } = await site.open('/playground/')
  await waitForPrompt(page)
  await runCommand(page, 'f() { f; }; f')
  await runCommand(page, "jq -n 'def f: f; f'")
  await waitForOutput(page, /limit[\s\S]*limit/)
  await startCommand(page, 'while :; do :; done')
  await page.keyboard.press('Control+c')
  await waitForPrompt(page)
  await runCommand(page, 'kubectl get nodes')
  await waitForOutput(page, /node-1 +Ready/)
  expect(complaints).toEqual([])
})
