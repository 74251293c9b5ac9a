/** Tests clusters.ts together with workspace-session.ts below it and follow-reader.ts above it, as a lesson's page uses them. */

import { describe, expect, test, vi } from 'vitest'
import { KUBERNETES_VERSION } from '#engine/std/kubernetes-version.ts'
import { messagesDelivered, stubWorkers } from '../../../tests/helpers/fake-worker.ts'
import { withFreshStorage } from '../../../tests/helpers/fresh-storage.ts'
import { stubClock } from '../../../tests/helpers/manual-clock.ts'
import { memoryStorage } from '../../../tests/helpers/memory-storage.ts'
import { importCopies } from '../../../tests/helpers/module-copies.ts'

withFreshStorage()

const STATEFUL = ['clusters', 'workspace-session', 'state', 'panes', 'cluster-worker', 'help', 'recording', 'terminals']

const origin = { preset: 'lesson:a/b@2', seed: 1 }
const exercise = { preset: 'exercise:a/b@2', seed: 1 }
const ACTION = { at: 1, factCount: 1, fact: { type: 'line/entered', terminal: 'main', line: 'ls' } }
const sessionOf = ({ preset }, actions = [ACTION]) => ({
  version: 20,
  kubernetesVersion: KUBERNETES_VERSION,
  preset,
  seed: 1,
  until: 5,
  actions,
})

/** A tab with a lesson that is named `page`. `commands` are those of its latest worker. */
async function newTab(...more) {
  const listeners = {}
  const listen = (type, listener) => void Object.assign(listeners, { [type]: listener })
  const commands = []
  const workers = stubWorkers(() => {
    commands.length = 0
    return { command: (command) => void commands.push(command) }
  })
  const globals = {
    localStorage: memoryStorage(),
    sessionStorage: memoryStorage(),
    document: { hidden: false, addEventListener: listen },
    addEventListener: listen,
    removeEventListener: (type) => delete listeners[type],
    location: { hash: '', pathname: '/a', search: '?b' },
    history: { replaceState: vi.fn() },
  }
  for (const [name, value] of Object.entries(globals)) vi.stubGlobal(name, value)
  const site = await importCopies(
    import.meta.url,
    [...STATEFUL, ...more].map((name) => `./${name}.ts`),
  )
  const onOpen = vi.fn()
  return {
    ...site,
    listeners,
    workers,
    onOpen,
    open: (linked, page) => site.openClusters({ name: 'page', origin, exercise, onOpen, ...page }, linked),
    frame: (frame) => workers.at(-1).tell('frame', { second: {}, end: 9, speed: 1, ...frame }),
    async commands(type) {
      await messagesDelivered()
      return commands.filter((command) => command.type === type)
    },
    async setHidden(hidden) {
      document.hidden = hidden
      listeners.visibilitychange()
      await messagesDelivered()
    },
  }
}

const stored = (name = 'page') => JSON.parse(localStorage.getItem(`kubefold.session.${name}`))
const saveInOtherTab = (session) => localStorage.setItem('kubefold.session.page', JSON.stringify(session))

describe('the clusters of a lesson', () => {
  test('each has its own session, which a switch restores without a notice', async () => {
    const tab = await newTab()
    expect(tab.hasExerciseSession()).toBe(false)
    tab.open()
    await tab.frame({ shared: sessionOf(origin) })
    tab.switchCluster('exercise')
    expect([tab.hasExerciseSession(), await tab.commands('start')]).toEqual([
      false,
      [{ type: 'start', origin: exercise }],
    ])
    await tab.frame({ shared: sessionOf(exercise) })
    tab.switchCluster('lesson')
    expect(await tab.commands('open')).toMatchObject([{ origin, storedAs: 'session.page' }])
    expect([stored(), stored('page/exercise')]).toMatchObject([{ ...origin, until: 9 }, exercise])
    expect([tab.hasExerciseSession(), tab.getState().restored, tab.onOpen.mock.calls.length]).toEqual([true, false, 2])
  })

  test('unsaved text in an editor prevents a switch, and the caller is told', async () => {
    const tab = await newTab('open-file')
    Object.assign(document, { documentElement: { lang: 'en' } })
    tab.open()
    await tab.frame({ shared: sessionOf(origin) })
    tab.trackOpenFile({ path: 'notes', hasChanges: () => true, save: undefined })
    expect([await tab.showCluster('exercise'), tab.currentCluster()]).toEqual([false, 'lesson'])
    expect(await tab.showCluster('lesson')).toBe(true)
  })

  test('a promise suspends the cluster, until an action needs that again', async () => {
    const tab = await newTab('shown-promise')
    const observe = async () => [tab.getState().isPromiseShown, (await tab.commands('suspend')).at(-1).isSuspended]
    tab.open()
    await tab.frame({ shared: sessionOf(origin) })
    tab.offerPromise({ name: 'a' })
    tab.showPromise()
    tab.showPane('lesson')
    expect(await observe()).toEqual([true, true])
    await tab.showCluster('lesson')
    expect(await observe()).toEqual([false, false])
  })

  test('a tab reopens the one that it last showed', async () => {
    const tab = await newTab()
    tab.open()
    for (const cluster of ['exercise', 'lesson']) {
      tab.switchCluster(cluster)
      tab.closeClusters()
      tab.open()
      expect([tab.lastCluster('page'), tab.currentCluster()]).toEqual([cluster, cluster])
    }
    sessionStorage.setItem('kubefold.cluster.page', '"other"')
    expect(tab.lastCluster('page')).toBe('lesson')
  })

  test('a link opens the exercise only if it is from a later version of it, and the page has one', async () => {
    const tab = await newTab()
    const clusterOf = (linked, page) => {
      tab.open(linked, page)
      return tab.currentCluster()
    }
    const links = ['exercise:a/b', 'lesson:a/b@2'].map((preset) => JSON.stringify({ preset }))
    expect([...links, '{"cut'].map((link) => clusterOf(link))).toEqual(['lesson', 'lesson', 'lesson'])
    expect(clusterOf(JSON.stringify(exercise))).toBe('exercise')
    expect(clusterOf(JSON.stringify(exercise), { exercise: undefined })).toBe('lesson')
    expect(tab.lastCluster('page')).toBe('exercise')
    expect(tab.workers.filter(({ isTerminated }) => !isTerminated)).toHaveLength(1)
  })

  test('a switch to the running cluster, or on a closed page, starts nothing', async () => {
    const tab = await newTab()
    tab.open()
    await tab.frame({ shared: sessionOf(origin) })
    tab.switchCluster('lesson')
    tab.closeClusters()
    tab.switchCluster('exercise')
    expect(tab.workers.map(({ isTerminated }) => isTerminated)).toEqual([true])
    expect([tab.getState().session, tab.runningOrigin(), tab.listeners.storage]).toEqual([
      undefined,
      undefined,
      undefined,
    ])
  })

  test('a switch clears the prompt, and removes a share link but no other fragment from the address', async () => {
    const tab = await newTab()
    const suggested = vi.fn()
    tab.onCommandSuggested(suggested)
    tab.open()
    location.hash = '#heading'
    tab.switchCluster('exercise')
    expect([history.replaceState.mock.calls, suggested.mock.calls]).toEqual([[], [['', false]]])
    location.hash = '#s=abc'
    tab.switchCluster('lesson')
    expect(history.replaceState.mock.calls).toEqual([[undefined, '', '/a?b']])
  })

  test('showing one starts the workspace, and waits until that cluster runs', async () => {
    const tab = await newTab()
    const shown = vi.fn()
    tab.onWorkspaceWanted(() => queueMicrotask(() => tab.workers.length === 0 && tab.open()))
    void tab.showCluster('exercise').then(shown)
    await messagesDelivered()
    expect([tab.runningOrigin(), shown.mock.calls.length]).toEqual([exercise, 0])
    await tab.frame({})
    expect(shown).toHaveBeenCalled()
    await tab.showCluster()
    expect(tab.currentCluster()).toBe('exercise')
  })
})

describe('the workspace of a lesson', () => {
  test('says once that a session began with an earlier version of the scene', async () => {
    const tab = await newTab()
    const isOutdatedWith = async (preset) => {
      await tab.frame({ shared: sessionOf({ preset }, []) })
      return tab.getState().isOutdated
    }
    tab.open()
    expect(await isOutdatedWith('lesson:a/b')).toBe(true)
    tab.dismissNotice()
    expect(await isOutdatedWith('lesson:a/b')).toBe(false)
    tab.startOver()
    expect(await isOutdatedWith(origin.preset)).toBe(false)
    tab.startOver({ preset: 'one-node', seed: 1 })
    expect(await isOutdatedWith('two-nodes')).toBe(false)
  })

  test('keeps the last state of a link only once the learner has acted', async () => {
    const tab = await newTab()
    tab.open(JSON.stringify(sessionOf(origin)))
    expect(tab.getState()).toMatchObject({ isFromLink: true, restored: false })
    await tab.frame({ shared: sessionOf(origin) })
    expect(await tab.commands('keepState')).toEqual([])
    await tab.frame({ shared: sessionOf(origin, [ACTION, ACTION]) })
    expect(await tab.commands('keepState')).toEqual([
      { type: 'keepState', storedAs: 'session.page', all: ['session.page'] },
    ])
  })

  test('is suspended while its tab is hidden, and saves its time unless a catch-up runs', async () => {
    const tab = await newTab()
    tab.open()
    await tab.frame({ shared: sessionOf(origin), catchUp: 'running' })
    await tab.setHidden(true)
    await tab.frame({ end: 20 })
    await tab.setHidden(false)
    expect(stored().until).toBe(5)
    await tab.setHidden(true)
    expect(stored().until).toBe(20)
    expect((await tab.commands('suspend')).map(({ isSuspended }) => isSuspended)).toEqual([true, false, true])
    tab.startOver()
    expect(await tab.commands('suspend')).toEqual([{ type: 'suspend', isSuspended: true }])
  })

  test('on standby, follows the session of another tab as soon as it is visible', async () => {
    const tab = await newTab()
    tab.setStandby(true)
    tab.open()
    await tab.frame({ shared: sessionOf(origin, []) })
    await tab.setHidden(true)
    saveInOtherTab(sessionOf(origin))
    await tab.frame({ shared: sessionOf(origin, []) })
    expect([tab.getState().hasConflict, tab.workers.length]).toEqual([true, 1])
    await tab.setHidden(false)
    expect(await tab.commands('open')).toMatchObject([{ text: JSON.stringify(sessionOf(origin)) }])
  })

  test.each(['startOver', 'loadSavedSession', 'keepThisSession'])(
    'removes the share link from the address on %s',
    async (action) => {
      const tab = await newTab()
      tab.open(JSON.stringify(sessionOf(origin)))
      location.hash = '#s=abc'
      tab[action]()
      expect([history.replaceState.mock.calls.length, tab.getState().isFromLink]).toEqual([1, false])
    },
  )

  test('starts no worker once it is closed', async () => {
    const tab = await newTab()
    tab.open()
    tab.closeClusters()
    tab.setState({ hasDownloadFailed: true, session: sessionOf(origin, [ACTION, ACTION]) })
    for (const action of [tab.retryDownload, tab.loadSavedSession, tab.reopenWithoutLast]) action()
    tab.startOver(origin)
    expect(tab.workers).toHaveLength(1)
  })

  test('does not replace a saved session with a fresh cluster when its tab is hidden', async () => {
    const tab = await newTab()
    const unreadable = { ...sessionOf(origin), version: 999 }
    saveInOtherTab(unreadable)
    tab.open()
    await tab.frame({ shared: sessionOf(origin, []) })
    await tab.setHidden(true)
    expect(stored()).toEqual(unreadable)
  })

  test('clears both terminals when it starts over', async () => {
    const tab = await newTab()
    tab.open()
    const printed = { pieces: [{ stream: 'stdout', text: 'old' }] }
    await tab.frame({ printed, second: { printed } })
    tab.startOver()
    const shown = []
    for (const terminal of ['main', 'second']) tab.onPrinted(terminal, (pieces) => shown.push(pieces))
    expect(shown).toEqual([[], []])
  })
})

describe('a lesson that follows its reader', () => {
  const FAR = 5000

  /** The screen is 1,000 pixels high. `tops` places the lesson's one task and one figure on it. */
  async function newLesson({ saveData = false, isLesson = true, scrollY = 0 } = {}) {
    const tab = await newTab('follow-reader', '../platform/reader')
    const clock = stubClock()
    const dataset = { workspace: 'closed', page: 'page' }
    const button = new EventTarget()
    const tops = { task: FAR, figure: FAR, shiftWhenOpen: 0 }
    const elements = { '[data-workspace]': isLesson ? { dataset } : null, '.workspace-toggle': button }
    const block = (top) => ({ getBoundingClientRect: () => ({ top: top(), bottom: top() + 100 }) })
    const paragraphs = [block(() => 0), block(() => 400 + (dataset.workspace === 'open' ? tops.shiftWhenOpen : 0))]
    Object.assign(document, {
      querySelector: (selector) => elements[selector] ?? null,
      querySelectorAll: (selector) =>
        selector.endsWith('> *')
          ? paragraphs
          : [block(() => (selector.includes('data-figure') ? tops.figure : tops.task))],
    })
    const globals = {
      navigator: { connection: { saveData } },
      requestAnimationFrame: (callback) => setTimeout(callback, 16),
      innerHeight: 1000,
      scrollY,
      scrollBy: vi.fn(),
    }
    for (const [name, value] of Object.entries(globals)) vi.stubGlobal(name, value)
    let isLoaded = false
    void tab.whenWorkspaceNeeded().then(() => (isLoaded = true))
    let isSuspended = false
    tab.onCommandSent((command) => (isSuspended = command.isSuspended ?? isSuspended))
    return {
      ...tab,
      clock,
      button,
      tops,
      elements,
      toggle: () => button.dispatchEvent(new Event('click')),
      async stateAfter(millis = 0) {
        await clock.advance(millis)
        return `${dataset.workspace} ${isLoaded ? (isSuspended ? 'standby' : 'started') : 'unloaded'}`
      },
      scrollTo(task, figure = FAR) {
        Object.assign(tops, { task, figure })
        tab.listeners.scroll()
        return this
      },
    }
  }

  test('loads its cluster on standby after the first paint, and starts it when a task comes near', async () => {
    const lesson = await newLesson()
    lesson.followReader()
    expect(await lesson.stateAfter(15)).toBe('closed unloaded')
    expect(await lesson.stateAfter(1)).toBe('closed standby')
    lesson.open()
    expect(await lesson.scrollTo(1400).stateAfter(120)).toBe('closed started')
    expect((await lesson.commands('suspend')).map(({ isSuspended }) => isSuspended)).toEqual([true, false])
  })

  test('loads nothing if the browser saves data, until the reader acts near a task', async () => {
    const lesson = await newLesson({ saveData: true })
    lesson.tops.task = 500
    lesson.followReader()
    expect(await lesson.stateAfter(1000)).toBe('closed unloaded')
    lesson.listeners.keydown()
    expect(await lesson.stateAfter()).toBe('closed started')
  })

  test('opens at a task and closes at a figure, once scrolling has stopped', async () => {
    const lesson = await newLesson()
    lesson.followReader()
    await lesson.scrollTo(500).stateAfter(100)
    expect(await lesson.scrollTo(500).stateAfter(119)).toBe('closed standby')
    expect([await lesson.stateAfter(1), lesson.button.ariaExpanded]).toEqual(['open started', 'true'])
    expect([await lesson.scrollTo(FAR, 500).stateAfter(120), lesson.button.ariaExpanded]).toEqual([
      'closed started',
      'false',
    ])
  })

  test('follows a scroll position that the browser has restored', async () => {
    const lesson = await newLesson({ scrollY: 300 })
    lesson.tops.task = 500
    lesson.followReader()
    expect(await lesson.stateAfter(120)).toBe('open started')
  })

  test('stays open at a figure while a terminal, the editor or the exercise is in use', async () => {
    const lesson = await newLesson()
    lesson.followReader()
    lesson.wantWorkspace()
    for (const frame of [{ busy: true }, { second: { busy: true } }, { editing: 'a.yaml' }]) {
      lesson.setState({ frame: { second: {}, ...frame } })
      expect(await lesson.scrollTo(FAR, 500).stateAfter(120)).toBe('open started')
    }
    lesson.open(JSON.stringify(exercise))
    expect(await lesson.scrollTo(FAR, 500).stateAfter(120)).toBe('open started')
    expect(await lesson.commands('suspend')).toEqual([])
  })

  test('does not move while the reader presses on the text', async () => {
    const lesson = await newLesson()
    lesson.followReader()
    lesson.elements['.prose:active'] = {}
    expect(await lesson.scrollTo(500).stateAfter(120)).toBe('closed started')
  })

  test("keeps the reader's choice, until an action needs a closed workspace", async () => {
    const lesson = await newLesson()
    lesson.followReader()
    lesson.toggle()
    lesson.wantWorkspace()
    expect(await lesson.scrollTo(FAR, 500).stateAfter(120)).toBe('open started')
    lesson.toggle()
    expect(await lesson.scrollTo(500).stateAfter(120)).toBe('closed started')
    lesson.wantWorkspace()
    expect(await lesson.stateAfter()).toBe('open started')
    expect(await lesson.scrollTo(FAR, 500).stateAfter(120)).toBe('closed started')
  })

  test('keeps the paragraph that is being read at its height', async () => {
    const lesson = await newLesson()
    lesson.followReader()
    lesson.toggle()
    lesson.tops.shiftWhenOpen = 30
    lesson.toggle()
    expect(scrollBy.mock.calls).toEqual([[{ top: -30, behavior: 'instant' }]])
  })

  const choose = (layout) => sessionStorage.setItem('kubefold.workspace.page', JSON.stringify(layout))

  test.each([
    ['a share link', 'open started', () => Object.assign(location, { hash: '#s=abc' })],
    ['a saved session', 'open started', () => saveInOtherTab(sessionOf(origin))],
    ['an exercise that was begun', 'open started', () => sessionStorage.setItem('kubefold.cluster.page', '"exercise"')],
    [
      'a saved session that the reader has hidden',
      'closed started',
      () => [saveInOtherTab(sessionOf(origin)), choose('closed')],
    ],
    [
      'a saved session and an unknown choice',
      'open started',
      () => [saveInOtherTab(sessionOf(origin)), choose('other')],
    ],
  ])('with %s, begins as: %s', async (_, expected, prepare) => {
    const lesson = await newLesson()
    prepare()
    lesson.followReader()
    expect(await lesson.stateAfter()).toBe(expected)
  })

  test('is not needed on another page, whose cluster starts at once', async () => {
    const page = await newLesson({ isLesson: false })
    page.followReader()
    expect([await page.stateAfter(), page.clock.pending()]).toEqual(['closed started', []])
  })
})
