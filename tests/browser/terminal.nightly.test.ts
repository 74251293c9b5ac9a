/** The second terminal, the full-height editor, Vim's options, and tables on a phone. */
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { chooseInMenu, runCommand, type Site, startCommand, startSite, waitForOutput, waitForPrompt } from './site.ts'

let site: Site

beforeAll(async () => {
  site = await startSite()
})

afterEach(() => site.closePages())

afterAll(() => site.close())

test('vi in the second terminal follows a vimrc from the first, and can take the full height', async () => {
  const { page, complaints } = await site.open('/playground/')
  await waitForPrompt(page)
  await runCommand(page, "echo 'set sw=4 sts=3 cuc' > .vimrc")
  await chooseInMenu(page, 'Second terminal')
  await page.locator('.screen + .screen :focus').waitFor({ state: 'attached' })
  await startCommand(page, "printf 'A\\na\\n' > f; vi f; tr ' \\t\\n' '_T,' < f; echo")
  await page.getByText('~/.vimrc, line 1: "cuc" is not modelled').waitFor()
  await page.getByRole('checkbox', { name: 'Full height' }).click()
  expect(await page.locator('.terminal-pane').isVisible()).toBe(false)
  for (const keys of [':%s/a/b/\nG>>oc\td', ':set paste list\no\te', ':set ic\n:%s/D/x/\n:wq\n']) {
    await page.keyboard.type(keys.split('\t')[0]!)
    if (!keys.includes('\t')) continue
    await page.keyboard.press('Tab')
    await page.keyboard.type(keys.split('\t')[1]!)
    await page.keyboard.press('Escape')
  }
  await waitForOutput(page, /^A,____b,____c_x,Te,$/m)
  await expect.poll(() => page.locator('.screen:visible').count()).toBe(2)
  expect(complaints).toEqual([])
})

test('on a phone, a table scrolls and other output wraps', async () => {
  const { page } = await site.open('/playground/', { width: 390 })
  await waitForPrompt(page)
  await runCommand(page, 'kubectl get no -o wide; seq -s, 40')
  expect(await waitForOutput(page, /^NAME .* CONTAINER-RUNTIME$/m)).not.toMatch(/^1,2,.*,40$/m)
  expect(await page.locator('.screen').evaluate((screen) => screen.scrollWidth)).toBeGreaterThan(800)
})

test('lines that are entered before the terminal or the cluster has loaded run in order', async () => {
  const { page, context } = await site.open('/no-such-page/')
  const hold = async (files: RegExp): Promise<() => void> => {
    let release!: () => void
    const released = new Promise<void>((resolve) => (release = resolve))
    await context.route(files, (route) => released.then(() => route.continue()))
    return release
  }
  const loadTerminal = await hold(/terminal-screen.*\.js/)
  const loadCluster = await hold(/\/worker-.*\.js/)
  await page.goto(`${site.address}playground/`, { waitUntil: 'domcontentloaded' })
  await page.locator('.early-input').click()
  await page.keyboard.type('echo one\necho t')
  loadTerminal()
  await page.locator('.xterm-helper-textarea:focus').waitFor({ state: 'attached' })
  await page.keyboard.type('wo\necho three')
  expect(await waitForOutput(page, /echo one/)).not.toContain('$')
  loadCluster()
  await waitForOutput(page, /^~\$ echo one\none\n~\$ echo two\ntwo\n~\$ echo three\s*$/)
})
