/**
 * The stage, which is the interactive panel next to a lesson: cluster map, terminal, files, pictures (live diagrams) and time controls. All
 * of them show one simulated cluster, which runs in a web worker. A frame is a state update from the worker.
 */
import { useEffect, useLayoutEffect, useState } from 'preact/hooks'
import { isProject } from '#exercises/scene-names.ts'
import { isRunLinkText, sessionInUrl } from '#shared/share-link.ts'
import { LazyBrowserPane } from '../features/browser/LazyBrowserPane.tsx'
import { offerBrowser } from '../features/browser/open.ts'
import { FileDrop } from '../features/files/FileDrop.tsx'
import { canSearchOn } from '../features/invariants/can-search.ts'
import { LazyInvariantsPane } from '../features/invariants/LazyInvariantsPane.tsx'
import { LazyMap, type MapView } from '../features/map/LazyMap.tsx'
import type { Topic } from '../features/map/topics.ts'
import { LazyPicturesPane } from '../features/pictures/LazyPicturesPane.tsx'
import type { PictureName } from '../features/pictures/names.ts'
import { LazyStepNotice } from '../features/steps/LazyStepNotice.tsx'
import { LazyLiveShop, PROSE_SIZE_WITH_SHOP } from '../features/storefront/LazyLiveShop.tsx'
import { useShopOfLesson } from '../features/storefront/use-shop-of-lesson.ts'
import { LazyTaskBar } from '../features/task-bar/LazyTaskBar.tsx'
import { FetchNotice } from '../features/terminal/FetchNotice.tsx'
import { TerminalPane } from '../features/terminal/TerminalPane.tsx'
import { LazyTerminalSearch } from '../features/terminal-search/LazyTerminalSearch.tsx'
import { TimeBar } from '../features/time/TimeBar.tsx'
import { LazyWhyPanel } from '../features/why/LazyWhyPanel.tsx'
import type { Language } from '../platform/language.ts'
import { pathTo } from '../platform/paths.ts'
import { useMediaQuery } from '../platform/use-media-query.ts'
import { closeClusters, openClusters, useCluster } from '../session/clusters.ts'
import {
  changeHelpSettings,
  dismissNotice,
  foldUpperPane,
  getState,
  keepThisSession,
  lastSession,
  loadSavedSession,
  notify,
  type Pane,
  queryWorker,
  reopenWithoutLast,
  sendCommand,
  showPane,
  showPicture,
  showSystem,
  showUpperPane,
  startOver,
  whenOpened,
} from '../session/connection.ts'
import { whenWorkspaceNeeded } from '../session/follow-reader.ts'
import type { LoadError, StageOrigin } from '../session/messages.ts'
import { StorageNotice } from '../session/StorageNotice.tsx'
import { copyLink } from '../session/share.ts'
import { useUiState } from '../session/use-ui-state.ts'
import { OffersWhy, type WhyCost } from '../session/why.ts'
import { Splitter } from '../ui/Splitter.tsx'
import { STRINGS, type StringKey, type Strings } from '../ui/strings.ts'
import { ClusterSwitch } from './ClusterSwitch.tsx'
import { FoldButton } from './FoldButton.tsx'
import { KeyboardHelp } from './KeyboardHelp.tsx'
import { LaterPane } from './LaterPane.tsx'
import { type HiddenTabs, useHiddenTabs } from './use-hidden-tabs.ts'

interface StageProps {
  /** The key under which the session is saved. */
  readonly name: string
  readonly language: Language
  readonly origin: StageOrigin
  /** The second cluster of a lesson. */
  readonly exercise?: StageOrigin | undefined
  /** Playground mode, in which the user can switch presets. */
  readonly free?: boolean
  /** Exam mode hides the invariants and disables share links. */
  readonly exam?: boolean
  /** An exam has no `why`, "Why?" or `hint` until its review. */
  readonly withholdsHelp?: boolean
  /** What an answer to "Why?" costs, in a drill. */
  readonly whyCost?: WhyCost | undefined
  /** A strict exam has only the terminal and the editor, and its time only runs forwards. */
  readonly strict?: boolean
  /** An embedded stage shows its upper pane and the terminal at every width. */
  readonly embedded?: boolean
  /** The label of the narrow layout's tab for the page's text, if that is not a lesson. */
  readonly textTab?: string
  /** The tabs that only later lessons need. */
  readonly laterTabs?: readonly Pane[]
  /** The picture that the stage opens with. */
  readonly picture?: PictureName | undefined
  /** The stage opens with the upper pane folded to its tabs. */
  readonly folded?: boolean | undefined
  /** The lesson builds the Tea Shop. */
  readonly shop?: boolean | undefined
  /** The stage opens with the etcd members. */
  readonly etcd?: boolean | undefined
  /** The view that the map opens with. */
  readonly map?: MapView | undefined
  /** The fields that the map writes on its objects. */
  readonly mapTopic?: Topic | undefined
  readonly mapRevealsAnswers?: boolean | undefined
  readonly mapTopicInExercise?: boolean | undefined
  /** The map opens with the control plane unfolded. */
  readonly controlPlane?: boolean | undefined
}

const UPPER_PANES: readonly Pane[] = ['map', 'browser', 'pictures', 'members', 'table', 'files', 'log', 'invariants']
const NARROW_PANES: readonly Pane[] = ['lesson', 'map', 'terminal', 'files', 'log']
const STRICT_PANES: readonly Pane[] = ['lesson', 'terminal', 'files']

function StageMap({ language, map, mapTopic, mapTopicInExercise = true, mapRevealsAnswers, controlPlane }: StageProps) {
  const isLesson = useCluster() === 'lesson'
  const topic = isLesson || mapTopicInExercise ? mapTopic : undefined
  return (
    <LazyMap
      language={language}
      view={map}
      topic={topic}
      controlPlane={controlPlane}
      revealsAnswers={!isLesson && mapRevealsAnswers}
    />
  )
}

function UpperPane({ pane, strings, ...props }: StageProps & { readonly pane: Pane; readonly strings: Strings }) {
  if (pane === 'invariants')
    return <LazyInvariantsPane page={props.name} canSearch={canSearchOn(props)} language={props.language} />
  const isLater = pane === 'table' || pane === 'files' || pane === 'log' || pane === 'members'
  return isLater ? <LaterPane name={pane} strings={strings} /> : <StageMap {...props} />
}

function Inspector({ strings }: { readonly strings: Strings }) {
  const hasSelection = useUiState((state) => state.selected !== undefined)
  return <LaterPane name="inspector" strings={strings} isWanted={hasSelection} />
}

function FileOffer({ strings }: { readonly strings: Strings }) {
  const hasOffer = useUiState((state) => state.fileOffer !== undefined)
  return useCluster() === 'lesson' && hasOffer ? <LaterPane name="fileOffer" strings={strings} /> : null
}

/** A narrow screen shows the map above the terminal, unless it is too short for both. */
function useMapAboveTerminal({ strict, embedded }: StageProps): boolean {
  const isUprightPhone = useMediaQuery('(max-width: 56rem) and (min-height: 34rem)')
  const showsTerminal = useUiState((state) => state.pane === 'terminal')
  return isUprightPhone && showsTerminal && !strict && !embedded
}

const LOAD_ERROR_MESSAGES: Readonly<Record<LoadError, StringKey>> = {
  cut: 'linkCut',
  'other-version': 'linkOtherVersion',
  edited: 'linkEdited',
  'no-such-cluster': 'noSuchCluster',
  'no-texts': 'noTexts',
}

async function copyCrashLink(strings: Strings): Promise<void> {
  const session = lastSession()
  if (session)
    notify(await copyLink({ ...session, until: Math.max(session.until, getState().frame?.end ?? 0) + 1000 }, strings))
}

function Notices({ strings }: { readonly strings: Strings }) {
  const notice = useUiState((state) => state.notice)
  const loadError = useUiState((state) => state.loadError)
  const restored = useUiState((state) => state.restored)
  const isResumed = useUiState((state) => state.isResumed)
  const isOutdated = useUiState((state) => state.isOutdated)
  const crashed = useUiState((state) => state.crashed)
  if (crashed !== undefined)
    return (
      <div class="notice crashed" role="alert">
        <p>
          <strong>{strings.crashed}</strong> {strings.crashedHelp} <code>{crashed}</code> {notice}
        </p>
        <button type="button" onClick={() => copyCrashLink(strings)}>
          {strings.copyReplayLink}
        </button>
        <button type="button" onClick={reopenWithoutLast}>
          {strings.goOn}
        </button>
        <button type="button" onClick={() => startOver()}>
          {strings.startOver}
        </button>
      </div>
    )
  const howRestored = isResumed ? strings.resumed : restored ? strings.restored : undefined
  const aboutSession = isOutdated ? strings.outdated : howRestored
  const message = notice ?? (loadError ? strings[LOAD_ERROR_MESSAGES[loadError]] : aboutSession)
  if (message === undefined) return null
  return (
    <div class="notice" role="status">
      <p>{message}</p>
      {(restored || isOutdated) && (
        <button type="button" onClick={() => startOver()}>
          {strings.startOver}
        </button>
      )}
      <button type="button" onClick={dismissNotice}>
        {strings.dismiss}
      </button>
    </div>
  )
}

function ConflictNotice({ strings }: { readonly strings: Strings }) {
  if (!useUiState((state) => state.hasConflict)) return null
  return (
    <div class="notice warning conflict" role="alert">
      <p>{strings.conflict}</p>
      <button type="button" onClick={loadSavedSession}>
        {strings.loadSaved}
      </button>
      <button type="button" onClick={keepThisSession}>
        {strings.keepThis}
      </button>
    </div>
  )
}

/** Shows the files pane while a terminal command has an editor open, and then returns to the terminal. */
function useShowEditor(): void {
  const isEditing = useUiState((state) => state.frame?.editing !== undefined)
  useEffect(() => {
    if (!isEditing) return
    const { upper, isFolded } = getState()
    showPane('files')
    return () => {
      if (!getState().frame || getState().frame?.isViewingPast) return
      showPane(upper)
      foldUpperPane(isFolded)
      focusTerminal()
    }
  }, [isEditing])
}

/** Exposes the active pane to the page's CSS, for the narrow layout. */
function usePaneAttribute(): void {
  const pane = useUiState((state) => state.pane)
  useLayoutEffect(() => {
    document.documentElement.dataset.pane = pane
  }, [pane])
}

/** Shows a pane and focuses its main control. */
const focusPane = (pane: Pane, selector: string) => (): void => {
  const focus = () => document.querySelector<HTMLElement>(selector)?.focus()
  showPane(pane)
  focus()
  // On a narrow screen, the pane is hidden until the next frame.
  requestAnimationFrame(focus)
  if (getState().opening) void whenOpened().then(() => requestAnimationFrame(focus))
}

const focusTerminal = focusPane('terminal', '.screen.active textarea')

const ALT_KEYS: Readonly<Record<string, () => void>> = {
  Digit1: focusPane('lesson', '.lesson-page :is(h1, h2)'),
  Digit2: focusPane('map', '.stage :is(.map-bar button, .clickable)'),
  Digit3: focusTerminal,
  Digit4: focusPane('files', '.file-list :is(button, summary)'),
  KeyP: () => sendCommand({ type: 'setSpeed', speed: getState().frame?.speed === 0 ? 1 : 0 }),
  KeyS: () => sendCommand({ type: 'step' }),
}

const STRICT_ALT_KEYS: readonly string[] = ['Digit1', 'Digit3', 'Digit4']

const isTyping = (target: EventTarget | null): boolean =>
  target instanceof HTMLElement && (target.isContentEditable || /^(INPUT|TEXTAREA|SELECT)$/.test(target.tagName))

function useShortcuts(help: () => void, strict: boolean): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      const handler = event.altKey && !event.ctrlKey && !event.metaKey ? ALT_KEYS[event.code] : undefined
      if (handler) event.preventDefault()
      if (!strict || STRICT_ALT_KEYS.includes(event.code)) handler?.()
      if (event.key === '?' && !isTyping(event.target)) help()
    }
    addEventListener('keydown', onKey, { capture: true })
    return () => removeEventListener('keydown', onKey, { capture: true })
  }, [])
}

async function openForPage({ name, language, origin, exercise, exam, picture, etcd }: StageProps): Promise<void> {
  Object.assign(globalThis, { kubefoldHash: () => queryWorker({ type: 'hash' }) })
  const onOpen = () => {
    if (picture) showPicture({ name: picture }, true)
    if (etcd) showUpperPane('members')
  }
  await whenWorkspaceNeeded()
  const link = exam ? undefined : await sessionInUrl(location.href)
  const linked = typeof link === 'string' ? link : undefined
  // The links of `kubefold check` lead to the playground, because `--page` names that page.
  if (linked && isRunLinkText(linked)) return location.replace(pathTo(language, 'player') + location.hash)
  openClusters({ name, origin, exercise, onOpen }, linked)
  if (exam) dismissNotice()
  if (typeof link === 'object') notify((await import('../ui/link-refusal.ts')).refusalText(link, language))
}

const PRESETS = [
  ['laptop', 'laptop'],
  ['one-node', 'oneNode'],
  ['two-nodes', 'twoNodes'],
  ['three-nodes', 'threeNodes'],
  ['six-nodes', 'sixNodes'],
  ['three-runtimes', 'threeRuntimes'],
  ['control-plane', 'oneControlPlane'],
  ['three-control-planes', 'threeControlPlanes'],
] as const

function PresetSelect({ strings, preset }: { readonly strings: Strings; readonly preset: string }) {
  const [selected, setSelected] = useState(preset)
  const running = useUiState((state) => state.preset)
  useEffect(() => {
    if (PRESETS.some(([name]) => name === running)) setSelected(running!)
  }, [running])
  return (
    <label class="preset">
      <span>{strings.preset}</span>
      <select
        value={selected}
        onChange={({ currentTarget: { value } }) => {
          setSelected(value)
          startOver({ preset: value, seed: 1, hasNotes: true })
        }}
      >
        {PRESETS.map(([name, labelKey]) => (
          <option key={name} value={name}>
            {strings[labelKey]}
          </option>
        ))}
      </select>
    </label>
  )
}

type SectionProps = StageProps &
  HiddenTabs & { readonly strings: Strings; readonly withMap: boolean; readonly isFolded: boolean }

function UpperSection({ strings, hiddenTabs, showAllTabs, withMap, isFolded, ...props }: SectionProps) {
  const upper = useUiState((state) => state.upper)
  const system = useUiState((state) => state.system)
  const hasMembers = useUiState((state) => state.scene?.members !== undefined)
  const tabs = UPPER_PANES.filter(
    (tab) => (tab !== 'members' || hasMembers) && !(props.exam && (tab === 'invariants' || tab === 'pictures')),
  )
  const shown = tabs.filter((tab) => !hiddenTabs.includes(tab))
  const showMore = ({ currentTarget }: { readonly currentTarget: HTMLElement }) => {
    currentTarget.parentElement!.querySelector<HTMLElement>(isFolded ? 'button' : '[aria-pressed="true"]')?.focus()
    showAllTabs()
  }
  return (
    <section class="upper" aria-label={strings[withMap ? 'map' : upper]}>
      <div class="tabs">
        {shown.map((tab) => (
          <button
            key={tab}
            type="button"
            class={NARROW_PANES.includes(tab) && tab !== 'map' ? 'below-too' : ''}
            aria-pressed={tab === upper && !isFolded}
            onClick={() => showPane(tab)}
          >
            {strings[tab]}
          </button>
        ))}
        {shown.length < tabs.length && (
          <button type="button" class="more" title={strings.moreTabsHint} onClick={showMore}>
            {strings.moreTabs}…
          </button>
        )}
        <label class="system">
          <input type="checkbox" checked={system} onChange={({ currentTarget }) => showSystem(currentTarget.checked)} />
          {strings.system}
        </label>
        {props.free && <PresetSelect strings={strings} preset={props.origin.preset} />}
        {!props.embedded && <FoldButton isFolded={isFolded} strings={strings} />}
      </div>
      <div class="upper-body" hidden={isFolded}>
        {isFolded && upper === 'map' ? null : upper === 'pictures' ? (
          <LazyPicturesPane language={props.language} />
        ) : upper === 'browser' ? (
          <LazyBrowserPane language={props.language} />
        ) : (
          <UpperPane {...props} pane={upper} strings={strings} />
        )}
        {/* The other pane stays mounted, so that the editor keeps its unsaved text. */}
        {withMap && upper !== 'map' && <StageMap {...props} />}
        {(withMap || upper !== 'files') && <Inspector strings={strings} />}
      </div>
    </section>
  )
}

/** The only upper pane of a strict exam. Its tab opens and closes it. */
function StrictSection({ strings, isOpen }: { readonly strings: Strings; readonly isOpen: boolean }) {
  return (
    <section class="upper" aria-label={strings.files}>
      <div class="tabs">
        <button
          type="button"
          class="below-too"
          aria-pressed={isOpen}
          onClick={() => showPane(isOpen ? 'terminal' : 'files')}
        >
          {strings.files}
        </button>
      </div>
      <div class="upper-body">{isOpen && <LaterPane name="strictFiles" strings={strings} />}</div>
    </section>
  )
}

/** The tabs of the narrow layout. */
function PaneBar({ strings, free, exam, strict, hiddenTabs, textTab }: SectionProps) {
  const pane = useUiState((state) => state.pane)
  const tabs = strict
    ? STRICT_PANES
    : free
      ? NARROW_PANES.slice(1)
      : NARROW_PANES.filter((tab) => !hiddenTabs.includes(tab))
  return (
    <nav class="pane-bar" aria-label={strings.lesson}>
      {tabs.map((tab) => (
        <button
          key={tab}
          type="button"
          aria-pressed={tab === pane || (tab === 'map' && !NARROW_PANES.includes(pane))}
          onClick={() => showPane(tab)}
        >
          {(tab === 'lesson' && textTab) ||
            strings[tab === 'log' ? 'logShort' : tab === 'lesson' && exam ? 'question' : tab]}
        </button>
      ))}
    </nav>
  )
}

export function Stage(props: StageProps) {
  const { free = false, exam = false, strict = false, withholdsHelp = false, language } = props
  const strings = STRINGS[props.language]
  const [isHelpOpen, setHelpOpen] = useState(false)
  const showsFiles = useUiState(({ pane, frame }) => pane === 'files' || frame?.editing !== undefined)
  // The "Why?" panel lies over the upper pane, and needs its room.
  const isFolded = useUiState((state) => (state.isFolded ?? props.folded ?? false) && !state.whyQuestion)
  const withMap = useMapAboveTerminal(props) && !isFolded
  const section = { ...props, ...useHiddenTabs(props.laterTabs), strings, withMap, isFolded }
  const isInProject = isProject(props.origin.preset)
  const hasShop = useShopOfLesson(props.shop ?? false, props.exercise) || isInProject
  const isTerminalOnly = strict ? !showsFiles : isFolded
  useEffect(
    () => changeHelpSettings({ language, isWithheld: withholdsHelp, showsShop: hasShop }),
    [withholdsHelp, hasShop],
  )
  useEffect(() => {
    void openForPage(free ? { ...props, origin: { ...props.origin, hasNotes: true } } : props)
    return closeClusters
  }, [])
  useEffect(() => {
    if (free && getState().pane === 'lesson') showPane('terminal')
  }, [])
  useEffect(() => offerBrowser(!strict), [strict])
  useShowEditor()
  usePaneAttribute()
  useShortcuts(() => setHelpOpen(true), strict)
  return (
    <div class={`stage not-content${isTerminalOnly ? ' terminal-only' : ''}${withMap ? ' with-map' : ''}`}>
      <Splitter name="prose" label={strings.resizeProse} initial={isInProject ? PROSE_SIZE_WITH_SHOP : undefined} />
      <div class="notices">
        <ClusterSwitch strings={strings} origin={props.origin} exercise={props.exercise} />
        <Notices strings={strings} />
        <LazyStepNotice language={language} />
        <FileOffer strings={strings} />
        <FileDrop strings={strings} isRefused={strict} />
        <FetchNotice strings={strings} />
        <LazyTerminalSearch language={language} name={props.name} />
        {!exam && <ConflictNotice strings={strings} />}
        <StorageNotice strings={strings} page={props.name} />
        {!props.embedded && <LazyTaskBar language={language} />}
      </div>
      <OffersWhy.Provider value={!withholdsHelp}>
        {strict ? <StrictSection strings={strings} isOpen={showsFiles} /> : <UpperSection {...section} />}
        <LazyWhyPanel language={language} cost={props.whyCost} />
        {!isTerminalOnly && <Splitter name="upper" label={strings.resizeUpper} />}
        <TerminalPane strings={strings} free={free} />
      </OffersWhy.Provider>
      {hasShop && <LazyLiveShop {...props} />}
      <TimeBar strings={strings} help={() => setHelpOpen(true)} exam={exam} strict={strict} />
      <PaneBar {...section} />
      <KeyboardHelp strings={strings} language={props.language} open={isHelpOpen} close={() => setHelpOpen(false)} />
    </div>
  )
}
