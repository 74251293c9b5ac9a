/** The browser pane shows what the cluster answers, and a Pod's page can do nothing outside its frame. */
import { type AddressInfo, createServer } from 'node:net'
import type { Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, onTestFinished, test } from 'vitest'
import {
  clickTerminal,
  openPane,
  runCommand,
  type Site,
  seriousViolations,
  startSite,
  tabTo,
  waitForOutput,
  waitForPrompt,
} from './site.ts'

let site: Site

beforeAll(async () => {
  site = await startSite()
})
afterEach(() => site.closePages())
afterAll(() => site.close())

async function openWith(path: string, ...commands: readonly string[]) {
  const opened = await site.open(path, { width: 1440, height: 900 })
  await waitForPrompt(opened.page)
  await clickTerminal(opened.page)
  await opened.page.keyboard.insertText([...commands, 'clear', 'echo see http://web/'].join('; '))
  await opened.page.keyboard.press('Enter')
  await waitForOutput(opened.page, /^see http:\/\/web\//)
  await openPane(opened.page, path.startsWith('/zh-cn') ? '浏览器' : 'Browser')
  return {
    ...opened,
    pane: opened.page.locator('.browser-pane'),
    frame: opened.page.frameLocator('.browser-pane iframe'),
  }
}

async function typeAddress(page: Page, address: string): Promise<void> {
  await page.locator('.browser-bar input').fill(address)
  await page.keyboard.press('Enter')
}

const EXPOSE = 'kubectl expose deployment web --port=80; kubectl rollout status deployment web; sleep 2'

test('a Service opens by keyboard, names its Pods, and explains a failure', async () => {
  const create = 'kubectl create deployment web --image=nginx:1.27 --replicas=3'
  const { page, pane, frame, complaints } = await openWith('/networking/services/', create, EXPOSE)
  const link = pane.getByRole('button', { name: 'http://web/' })
  await link.waitFor()
  expect(await seriousViolations(page)).toEqual([])
  await tabTo(link)
  await page.keyboard.press('Enter')
  await frame.getByText('Welcome to nginx!').waitFor()
  await pane.getByRole('button', { name: 'kubectl port-forward service/web 8080:80' }).waitFor()
  await expect.poll(() => page.locator('.browser-view:focus').count()).toBe(1)

  for (let loads = 2; loads <= 8; loads++) {
    await pane.getByRole('button', { name: 'Reload' }).click()
    await pane.locator(`.browser-recent li:nth-child(${loads})`).waitFor()
  }
  const pod = (await pane.locator('.browser-answerer button').textContent())!
  await pane.getByRole('button', { name: pod }).click()
  await page.locator('.inspector-name', { hasText: pod }).waitFor()
  await page.locator('.inspector').getByRole('button', { name: 'Close' }).click()

  await typeAddress(page, 'kubernetes.io')
  await pane.getByText('this pane cannot reach the internet').waitFor()
  await pane.getByRole('button', { name: 'Back' }).click()
  await frame.getByText('Welcome to nginx!').waitFor()

  await runCommand(page, 'kubectl set selector service web app=wbe; sleep 2')
  await pane.getByRole('button', { name: 'Reload' }).click()
  await pane.getByText('ERR_CONNECTION_REFUSED').waitFor()
  expect(await seriousViolations(page)).toEqual([])
  await pane.getByRole('button', { name: 'Why?' }).click()
  await page.locator('.why-cause', { hasText: 'app=wbe' }).waitFor()

  await page.locator('.tabs > button').first().click()
  await pane.waitFor({ state: 'detached' })
  // The URL is the second word of the terminal's first line, because a click on the first column would follow it.
  const { x, y } = (await page.locator('.screen.active .xterm-screen').boundingBox())!
  // xterm.js looks for links only when the pointer enters another line.
  await page.mouse.move(x + 60, y + 45)
  await page.mouse.move(x + 60, y + 8, { steps: 3 })
  await page.locator('.screen.active .xterm-cursor-pointer').waitFor({ state: 'attached' })
  await page.mouse.click(x + 60, y + 8)
  await pane.getByText('ERR_CONNECTION_REFUSED').waitFor()
  expect(complaints).toEqual([])
})

/** Each line tries another way to reach `trap`, to run a script, or to leave the frame. */
const hostilePage = (trap: string): string => `<!doctype html><html><head><base href="${trap}/" target="_top">
<meta http-equiv="refresh" content="0;url=${trap}/refresh"><meta http-equiv="Content-Security-Policy" content="default-src *">
${['preconnect', 'prefetch', 'preload', 'prerender', 'stylesheet', 'icon'].map((rel) => `<link rel="${rel}" as="image" href="${trap}/${rel}">`).join('')}
<link rel="stylesheet" href="/own.css"><script src="${trap}/script"></script><script>top.isOwned = true</script>
<style>@import "${trap}/import"; @font-face { font-family: f; src: url(${trap}/font) } body { font-family: f; background: url(${trap}/css) }</style>
</head><body background="${trap}/body" onload="top.isOwned = true"><h1>Hostile</h1><img id="own" src="/own.svg" alt="own">
<img src="${trap}/img" srcset="${trap}/srcset 2x" onerror="top.isOwned = true"><img name="addEventListener"><img name="URL">
<iframe src="${trap}/frame"></iframe><object data="${trap}/object"></object><embed src="${trap}/embed"><video src="${trap}/video" poster="${trap}/poster"></video>
<form action="${trap}/form"><button formaction="${trap}/button">submit</button><input type="image" src="${trap}/input"></form>
<a href="javascript:top.isOwned = true">script link</a> <a href="${trap}/link" ping="${trap}/ping" target="_blank">outer link</a>
<svg width="200" height="30" onload="top.isOwned = true"><image href="${trap}/image"/><use href="${trap}/use#a"/><filter><feImage href="${trap}/filter"/></filter>
<a xlink:href="${trap}/svg"><set attributeName="href" to="${trap}/set"/><text y="20">svg link</text></a></svg>
<math><mtext><table><mglyph><style><img src="${trap}/mutation" onerror="top.isOwned = true"></style></mglyph></table></mtext></math>`

test('a page runs no script and reaches neither the network nor the site', async () => {
  let connections = 0
  const server = createServer((socket) => {
    connections++
    socket.destroy()
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  onTestFinished(() => void server.close())
  const trap = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const files = {
    'index.html': hostilePage(trap),
    'own.css': `h1 { color: rgb(1, 2, 3) } </style><img src="${trap}/escape">`,
    'own.svg': `<svg xmlns="http://www.w3.org/2000/svg" width="17" height="17"><script>top.isOwned = true</script><image href="${trap}/nested"/></svg>`,
  }
  const writes = Object.entries(files).map(
    ([name, text]) =>
      `echo ${btoa(text)} | base64 -d | kubectl exec -i deployment/web -- tee /usr/share/nginx/html/${name} | wc -c`,
  )
  const create = 'kubectl create deployment web --image=nginx:1.27'
  const { page, pane, frame, context } = await openWith('/zh-cn/networking/services/', create, EXPOSE, ...writes)
  const address = page.url()
  await pane.getByRole('button', { name: 'http://web/' }).waitFor()
  expect(await seriousViolations(page)).toEqual([])
  await typeAddress(page, 'web')
  await pane.getByText('脚本在这里不会运行').waitFor()
  await frame.getByText('Hostile').waitFor()
  const inFrame = () =>
    pane.locator('iframe').evaluate(({ contentDocument: inner }: HTMLIFrameElement) => ({
      colour: getComputedStyle(inner!.querySelector('h1')!).color,
      width: inner!.querySelector<HTMLImageElement>('#own')!.naturalWidth,
    }))
  await expect.poll(inFrame).toEqual({ colour: 'rgb(1, 2, 3)', width: 17 })
  expect(await pane.locator('iframe').getAttribute('sandbox')).toBe('allow-same-origin')
  expect(await pane.locator('iframe').getAttribute('srcdoc')).not.toMatch(
    /<(script|link|base|form|iframe)|<[^>]*="http:/,
  )

  await tabTo(frame.getByText('outer link'))
  await page.keyboard.press('Enter')
  await pane.getByText('ERR_CONNECTION_REFUSED').waitFor()
  await pane.getByRole('button', { name: '后退' }).click()
  await frame.getByText('submit').click()
  await frame.getByText('script link').click()
  for (const [text, button] of [
    ['outer link', 'left'],
    ['outer link', 'middle'],
    ['svg link', 'left'],
  ] as const) {
    await frame.getByText(text).click({ button })
    await pane.getByText('ERR_CONNECTION_REFUSED').waitFor()
    await pane.getByRole('button', { name: '后退' }).click()
  }
  await frame.getByText('Hostile').waitFor()
  await page.waitForTimeout(500)
  expect([connections, context.pages().length, page.url(), await page.evaluate('window.isOwned')]).toEqual([
    0,
    1,
    address,
    undefined,
  ])

  // The server does notice a connection of this browser.
  await page.goto(trap).catch(() => undefined)
  expect(connections).toBeGreaterThan(0)
})
