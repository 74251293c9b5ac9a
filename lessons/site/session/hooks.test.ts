/** Tests the hooks of this folder in a component that renders nothing, and so needs no DOM. */
import { h, render } from 'preact'
import { act } from 'preact/test-utils'
import { afterEach, expect, test, vi } from 'vitest'
import { stubClock } from '../../../tests/helpers/manual-clock.ts'
import { importCopies } from '../../../tests/helpers/module-copies.ts'

afterEach(() => void vi.unstubAllGlobals())

/** `useHook` gets the exports of the modules. `values` has its result at each render. */
async function mount(modules, useHook) {
  const site = await importCopies(
    import.meta.url,
    ['state', ...modules].map((name) => `./${name}.ts`),
  )
  const clock = stubClock()
  vi.stubGlobal('document', {})
  vi.stubGlobal('reportError', vi.fn())
  const values = []
  const container = { childNodes: [] }
  const Component = () => void values.push(useHook(site))
  act(() => render(h(Component), container))
  return {
    ...site,
    clock,
    values,
    setState: (change) => act(() => site.setState(change)),
    unmount: () => act(() => render(null, container)),
  }
}

test('a component starts from the state of the build, and renders again only when its value changes', async () => {
  const { values, setState } = await mount(['use-ui-state'], ({ useUiState, getState, notify }) => {
    if (getState().notice === undefined) notify('before hydration')
    return useUiState(({ notice }) => notice)
  })
  setState({ system: true })
  setState({ notice: 'later' })
  expect(values).toEqual([undefined, 'before hydration', 'later'])
})

test('the scene has system objects only on request', async () => {
  const lists = ['pods', 'deployments', 'replicaSets', 'services', 'routes', 'claims', 'activity']
  const sceneWith = (...keys) => Object.fromEntries(lists.map((list) => [list, keys.map((key) => ({ key }))]))
  const scene = sceneWith('default/web', 'kube-system/coredns')
  const { values, setState } = await mount(['use-ui-state'], ({ useScene }) => useScene())
  setState({ scene })
  setState({ system: true })
  expect(values).toEqual([undefined, sceneWith('default/web'), scene])
})

const mountLiveAnswer = (request) =>
  mount(['use-live-answer'], ({ useLiveAnswer }) =>
    useLiveAnswer(request, [], { interval: 100, isPartial: (answer) => answer === 'partial' }),
  )

test('a live answer is asked for once for each frame, and at once again while it is partial', async () => {
  const request = vi.fn(async () => 'whole').mockResolvedValueOnce('partial')
  const { clock, values, setState, unmount } = await mountLiveAnswer(request)
  expect(clock.pending()).toEqual([100])
  setState({ frame: {} })
  await clock.advance(100)
  expect([values, clock.pending()]).toEqual([[undefined, 'partial', 'whole'], [100]])
  await clock.advance(300)
  unmount()
  setState({ frame: {} })
  await clock.advance(100)
  expect([request.mock.calls.length, clock.pending()]).toEqual([2, []])
})

test('a failed request is reported, and removes the live answer', async () => {
  const bug = new Error('A bug.')
  const { clock, values, setState } = await mountLiveAnswer(
    vi.fn().mockResolvedValueOnce('whole').mockRejectedValue(bug),
  )
  for (const frame of [{}, {}]) {
    setState({ frame })
    await clock.advance(100)
  }
  expect([values, reportError.mock.calls]).toEqual([[undefined, 'whole', undefined], [[bug]]])
})

test('the page answers hint and why in order, in their terminal, for as long as it offers hints', async () => {
  const help = { nextHint: async () => 'A hint.', afterWhy: vi.fn().mockResolvedValueOnce('Counted.') }
  const settings = []
  const page = await mount(['terminal-help', 'help', 'terminals', 'cluster-worker'], (site) => {
    site.onCommandSent((command) => settings.push(command.settings.help))
    site.useTerminalHelp(help)
  })
  const notes = []
  page.onPrinted('second', (pieces) => notes.push(...pieces.map(({ text }) => text)))
  const use = (helpCounts) => page.reportHelpUses({}, { second: { helpCounts } })
  use({ why: 0, hint: 0 })
  use({ why: 2, hint: 1 })
  page.unmount()
  use({ why: 2, hint: 2 })
  await page.clock.advance(0)
  expect([notes, settings, reportError.mock.calls]).toEqual([['Counted.\n', 'A hint.\n'], ['hints', undefined], []])
})

test('a live answer that arrives after its component is gone ends the polling', async () => {
  const { promise, resolve } = Promise.withResolvers()
  const { clock, values, setState, unmount } = await mountLiveAnswer(() => promise)
  setState({ frame: {} })
  await clock.advance(100)
  unmount()
  resolve('late')
  await clock.advance(100)
  expect([values, clock.pending()]).toEqual([[undefined], []])
})
