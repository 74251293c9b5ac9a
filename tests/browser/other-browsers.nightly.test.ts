/** One short journey each in Firefox and WebKit. All other tests of the site use Chromium. */
import { readFileSync } from 'node:fs'
import { inflateRawSync } from 'node:zlib'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Serving } from '../../cli/course/site-server.ts'
import { hashWorld } from '../../engine/cluster/hash.ts'
import { openShared, type ReplayRecording, readShared } from '../../engine/cluster/history.ts'
import { presetWorld } from '../../engine/cluster/presets/presets.ts'
import { FIRST_LESSON } from './first-load.ts'
import { hostSite } from './hosting.ts'
import { openFirefox, openWebKit, type Tab } from './other-browsers.ts'
import { HYDRATED } from './site.ts'
import '../../engine/parts/index.ts'

/** It deploys an application, and deletes one of its Pods. */
const FIXED_LINK: string = JSON.parse(
  readFileSync(new URL('../compatibility/testdata/share-links-1.json', import.meta.url), 'utf8'),
)['three-nodes']

let host: Serving

beforeAll(async () => {
  host = await hostSite()
})

afterAll(() => host.close())

const poll = <Value>(tab: Tab, expression: string) =>
  expect.poll(() => tab.evaluate<Value>(expression), { interval: 250, message: expression })

const waitForElement = (tab: Tab, selector: string): Promise<void> =>
  poll(tab, `document.querySelector('${selector}') !== null`).toBe(true)

const waitForOutput = (tab: Tab, output: RegExp): Promise<void> =>
  poll(tab, `globalThis.kubefoldTerminal?.text() ?? ''`).toMatch(output)

async function runCommand(tab: Tab, line: string, output: RegExp): Promise<void> {
  await waitForOutput(tab, /\$\s*$/)
  await tab.evaluate(`document.querySelector('.screen.active textarea').focus()`)
  await tab.typeLine(line)
  await waitForOutput(tab, output)
}

async function chooseInMenu(tab: Tab, name: string): Promise<void> {
  await tab.click('.stage-actions .more')
  await waitForElement(tab, '.stage-menu-groups')
  await tab.evaluate(
    `[...document.querySelectorAll('.stage-menu button')].find((entry) => entry.textContent === '${name}').click()`,
  )
}

/** The pixels by which the contents of the workspace's button reach beyond its right or bottom edge. */
const CUT_OFF_LABEL = `(() => {
  const button = document.querySelector('.workspace-toggle')
  const contents = new Range()
  contents.selectNodeContents(button)
  const [inner, outer] = [contents.getBoundingClientRect(), button.getBoundingClientRect()]
  return Math.max(inner.right - outer.right, inner.bottom - outer.bottom)
})()`

async function workInLesson(tab: Tab): Promise<void> {
  await tab.open(host.address + FIRST_LESSON)
  await waitForElement(tab, `${HYDRATED} .stage`)
  await poll(tab, CUT_OFF_LABEL).toBeLessThan(0)
  // A pointer would hit the scroll bar, which WebKitGTK lays over the edge of the page.
  await tab.evaluate(`document.querySelector('.workspace-toggle').click()`)
  await waitForElement(tab, '[data-workspace=open]')
  await runCommand(tab, 'kubectl run hello --image=nginx:1.27', /pod\/hello created/)
  await waitForElement(tab, '.map [data-kind=Pod][data-tone=normal]')
  await runCommand(tab, 'kubectl get pods', /hello +1\/1 +Running/)
  await poll(tab, CUT_OFF_LABEL).toBeLessThan(0)

  await tab.reload()
  await waitForOutput(tab, /pod\/hello created/)
  await runCommand(tab, 'kubectl get pods -o name', /^pod\/hello *$/m)
}

function recordingIn(link: string): ReplayRecording {
  const packed = Buffer.from(link.slice(link.indexOf('#s=') + 3), 'base64url')
  const recording = readShared(inflateRawSync(packed).toString())
  if (typeof recording === 'string') throw new Error(`the link is unreadable (${recording}): ${link}`)
  return recording
}

/** The clock runs on once a link has opened. So the page is paused, and its own link tells Node how far to replay. */
async function replayLink(tab: Tab): Promise<void> {
  await tab.open(host.address + FIXED_LINK.slice(1))
  await waitForOutput(tab, /pod "shop-\S+" deleted/)
  await chooseInMenu(tab, 'Pause')
  await waitForElement(tab, '.time-bar [aria-label=Play]')
  const openedLink = await tab.evaluate<string>('location.hash')
  await chooseInMenu(tab, 'Share a link')
  await poll(tab, 'location.hash').not.toBe(openedLink)

  const paused = recordingIn(await tab.evaluate('location.hash'))
  const facts = ({ actions }: ReplayRecording): unknown[] => actions.map(({ fact }) => fact)
  expect(facts(paused)).toEqual(facts(recordingIn(FIXED_LINK)))
  const { world } = openShared(paused, presetWorld(paused.preset, paused.seed, 0, paused.kubernetesVersion)!)
  expect(await tab.evaluate('kubefoldHash()')).toBe(hashWorld(world))
}

test.for([
  { name: 'Firefox', openBrowser: openFirefox },
  { name: 'WebKit', openBrowser: openWebKit },
])(
  '$name runs a lesson, keeps the work after a reload, and replays a link as Node does',
  async ({ openBrowser }, { onTestFinished }) => {
    const tab = await openBrowser(onTestFinished)
    await workInLesson(tab)
    await replayLink(tab)
  },
)
