/**
 * The workspace, which is the interactive panel next to a lesson: cluster map, terminal, files, pictures (live diagrams) and time controls. All
 * of them show one simulated cluster, which runs in a web worker. A frame is a state update from the worker.
 */

import type { JSX } from 'preact'
import { useEffect, useLayoutEffect, useState } from 'preact/hooks'
import { isRunLinkText, sessionInUrl } from '#shared/share-link.ts'
import { offerBrowser } from '../features/browser/open.ts'
import { FileDrop } from '../features/files/FileDrop.tsx'
import { shownPicture } from '../features/pictures/shown-picture.ts'
import { LazyStepNotice } from '../features/steps/LazyStepNotice.tsx'
import { LazyLiveShop, PROSE_SIZE_WITH_SHOP } from '../features/storefront/LazyLiveShop.tsx'
import { useShopOfLesson } from '../features/storefront/use-shop-of-lesson.ts'
import { LazyTaskBar } from '../features/task-bar/LazyTaskBar.tsx'
import { FetchNotice } from '../features/terminal/FetchNotice.tsx'
import { TerminalPane } from '../features/terminal/TerminalPane.tsx'
import { LazyTerminalSearch } from '../features/terminal-search/LazyTerminalSearch.tsx'
import { LazyWhyPanel } from '../features/why/LazyWhyPanel.tsx'
import { pathTo } from '../platform/paths.ts'
import { useMediaQuery } from '../platform/use-media-query.ts'
import { sessionQueries } from '../session/cluster-worker.ts'
import { closeClusters, openClusters, useCluster } from '../session/clusters.ts'
import { whenWorkspaceNeeded } from '../session/follow-reader.ts'
import { changeHelpSettings } from '../session/help.ts'
import { isAssessment, withholdsHelp } from '../session/page-kind.ts'
import { showPane, showUpperPane } from '../session/panes.ts'
import { StorageNotice } from '../session/StorageNotice.tsx'
import { useIsPromiseShown } from '../session/shown-promise.ts'
import { dismissNotice, getState, notify } from '../session/state.ts'
import { useIsDump, useUiState } from '../session/use-ui-state.ts'
import { OffersWhy } from '../session/why.ts'
import { lazyComponent } from '../ui/lazy-component.tsx'
import { Splitter } from '../ui/Splitter.tsx'
import { STRINGS, type Strings } from '../ui/strings.ts'
import { Actions } from './Actions.tsx'
import { ActivitySwitch, PromiseSection } from './Activities.tsx'
import { useShortcuts, useShowEditor } from './focus.ts'
import type { HelpProps } from './KeyboardHelp.tsx'
import { ConflictNotice, DownloadNotice, SessionNotice } from './Notices.tsx'
import { PresetSelect } from './PresetSelect.tsx'
import { PaneBar, Tabs } from './Tabs.tsx'
import { UpperSection } from './UpperSection.tsx'
import { useOnScreenKeyboard } from './use-keyboard.ts'
import { useTerminalRoom } from './use-terminal-room.ts'
import type { SectionProps, WorkspaceProps } from './workspace-props.ts'

/** The dialog has no place in the layout, so its failure is shown among the notices. */
function HelpNotLoaded({ strings, open, close }: HelpProps) {
  useEffect(() => {
    if (!open) return
    notify(strings.paneNotLoaded)
    close()
  }, [open])
  return null
}

const KeyboardHelp = lazyComponent(async () => (await import('./KeyboardHelp.tsx')).KeyboardHelp, {
  failed: (props) => <HelpNotLoaded {...props} />,
})
const TimeBar = lazyComponent(async () => (await import('../features/time/TimeBar.tsx')).TimeBar)
const FileOfferNotice = lazyComponent(
  async () => (await import('../features/files/FileOfferNotice.tsx')).FileOfferNotice,
)
const DumpOffer = lazyComponent(async () => (await import('../features/dump/DumpOffer.tsx')).DumpOffer)
const DumpHead = lazyComponent(async () => (await import('../features/dump/DumpHead.tsx')).DumpHead)

function FileOffer({ strings }: { readonly strings: Strings }) {
  const hasOffer = useUiState((state) => state.fileOffer !== undefined)
  return useCluster() === 'lesson' && hasOffer ? <FileOfferNotice strings={strings} /> : null
}

/** A narrow screen shows the map above the terminal, unless it is too short for both. */
function useMapAboveTerminal({ kind }: WorkspaceProps): boolean {
  const isUprightPhone = useMediaQuery('(max-width: 56rem) and (min-height: 34rem)')
  const showsTerminal = useUiState((state) => state.pane === 'terminal')
  return isUprightPhone && showsTerminal && kind !== 'strict-exam' && kind !== 'embed'
}

/** Exposes the active pane to the page's CSS, for the narrow layout. */
function usePaneAttribute(): void {
  const pane = useUiState((state) => state.pane)
  useLayoutEffect(() => {
    document.documentElement.dataset.pane = pane
  }, [pane])
}

async function openForPage({ name, language, origin, exercise, kind, picture, etcd }: WorkspaceProps): Promise<void> {
  const exam = isAssessment(kind)
  Object.assign(globalThis, { kubefoldHash: sessionQueries.hash })
  const onOpen = () => {
    if (picture) shownPicture.value = { name: picture }
    if (etcd) showUpperPane('members')
  }
  await whenWorkspaceNeeded()
  const link = exam ? undefined : await sessionInUrl(location.href).catch(() => null)
  // Without a cluster, the link stays in the address bar for a reload.
  if (link === null) return notify(STRINGS[language].paneNotLoaded)
  const linked = typeof link === 'string' ? link : undefined
  // The links of `kubefold check` lead to the playground, because `--page` names that page.
  if (linked && isRunLinkText(linked)) return location.replace(pathTo(language, 'player') + location.hash)
  openClusters({ name, origin, exercise, onOpen }, linked)
  if (exam) dismissNotice()
  if (typeof link !== 'object') return
  const texts = await import('../ui/link-refusal.ts').catch(() => undefined)
  notify(texts?.refusalText(link, language) ?? STRINGS[language].paneNotLoaded)
}

function useSession(props: WorkspaceProps, showsShop: boolean): void {
  const { kind, language } = props
  const free = kind === 'playground'
  useEffect(() => changeHelpSettings({ language, isWithheld: withholdsHelp(kind), showsShop }), [kind, showsShop])
  useEffect(() => {
    void openForPage(free ? { ...props, origin: { ...props.origin, hasNotes: true } } : props)
    if (free && getState().pane === 'lesson') showPane('terminal')
    return closeClusters
  }, [])
  const isDump = useIsDump()
  useEffect(() => offerBrowser(kind !== 'strict-exam' && !isDump), [kind, isDump])
}

function useIsFolded({ kind, folded = false }: WorkspaceProps): boolean {
  const showsFiles = useUiState(({ pane, frame }) => pane === 'files' || frame?.editing !== undefined)
  // The "Why?" panel lies over the upper pane, and needs its room.
  const isFolded = useUiState((state) => (state.isFolded ?? folded) && !state.whyQuestion)
  return kind === 'strict-exam' ? !showsFiles : isFolded
}

type TimelineOpener = 'reader' | 'clock'

/** The timeline opens by itself when the clock leaves its normal pace, so that a paused cluster never looks broken. */
function useTimeline(): readonly [openedBy: TimelineOpener | undefined, open: () => void, close: () => void] {
  const [openedBy, setOpenedBy] = useState<TimelineOpener>()
  const isUnusual = useUiState(({ frame }) => frame !== undefined && (frame.speed !== 1 || frame.isViewingPast))
  useEffect(() => void (isUnusual && setOpenedBy((opener) => opener ?? 'clock')), [isUnusual])
  const close = (): void => {
    setOpenedBy(undefined)
    document.querySelector<HTMLElement>('.stage-actions .more')?.focus()
  }
  return [openedBy, () => setOpenedBy('reader'), close]
}

function Notices({ strings, language, kind, name }: SectionProps): JSX.Element {
  const isPromiseShown = useIsPromiseShown()
  return (
    <>
      <div hidden={isPromiseShown}>
        <SessionNotice strings={strings} />
        <DownloadNotice strings={strings} />
        <LazyStepNotice language={language} />
        <FileOffer strings={strings} />
        <FileDrop
          strings={strings}
          isRefused={kind === 'strict-exam'}
          Notice={kind === 'playground' ? DumpOffer : undefined}
        />
        <FetchNotice strings={strings} />
        <LazyTerminalSearch language={language} name={name} />
        {!isAssessment(kind) && <ConflictNotice strings={strings} />}
      </div>
      <StorageNotice strings={strings} page={name} />
      {kind !== 'embed' && <LazyTaskBar language={language} />}
    </>
  )
}

export function Workspace(props: WorkspaceProps): JSX.Element {
  const { kind, language } = props
  const strings = STRINGS[language]
  const isPhone = useMediaQuery('(max-width: 56rem)') && kind !== 'embed'
  // Undefined until the help is first opened.
  const [isHelpOpen, setHelpOpen] = useState<boolean>()
  const [timelineOpener, showTimeline, closeTimeline] = useTimeline()
  const dump = useUiState((state) => state.dump)
  const isFolded = useIsFolded(props)
  const withMap = useMapAboveTerminal(props) && !isFolded
  const hasShop = useShopOfLesson(props.shop ?? false, props.exercise) || kind === 'project'
  const section = { ...props, strings, isPhone, isFolded }
  const actions = <Actions {...section} showTimeline={showTimeline} showHelp={() => setHelpOpen(true)} />
  const terminalRoom = useTerminalRoom(kind, isPhone)
  const modes = [
    isFolded ? 'terminal-only' : terminalRoom,
    withMap && 'with-map',
    useIsPromiseShown() && 'with-promise',
  ]
  useSession(props, hasShop)
  useShowEditor()
  usePaneAttribute()
  useOnScreenKeyboard(isPhone)
  useShortcuts(() => setHelpOpen(true), kind === 'strict-exam')
  return (
    <div class={['stage not-content', ...modes.filter(Boolean)].join(' ')}>
      <OffersWhy.Provider value={!withholdsHelp(kind)}>
        <Splitter
          name="prose"
          label={strings.resizeProse}
          initial={kind === 'project' ? PROSE_SIZE_WITH_SHOP : undefined}
        />
        <div class="notices">
          <div class="stage-head">
            {kind === 'lesson' && <ActivitySwitch {...section} />}
            {dump && <DumpHead dump={dump} language={language} />}
            {isPhone ? actions : <Tabs {...section} />}
            {kind === 'playground' && !isPhone && !dump && (
              <PresetSelect strings={strings} preset={props.origin.preset} />
            )}
          </div>
          <Notices {...section} />
        </div>
        <PromiseSection strings={strings} />
        <UpperSection {...section} withMap={withMap} />
        <LazyWhyPanel language={language} cost={props.whyCost} />
        {!isFolded && <Splitter name="upper" label={strings.resizeUpper} />}
        <TerminalPane strings={strings} free={kind === 'playground'} />
        {hasShop && <LazyLiveShop language={language} />}
        <div class="stage-foot">
          {timelineOpener && !dump && (
            <TimeBar
              strings={strings}
              strict={kind === 'strict-exam'}
              takesFocus={timelineOpener === 'reader'}
              close={closeTimeline}
            />
          )}
          {!isPhone && actions}
        </div>
        <PaneBar {...section} />
        {isHelpOpen !== undefined && (
          <KeyboardHelp strings={strings} language={language} open={isHelpOpen} close={() => setHelpOpen(false)} />
        )}
      </OffersWhy.Provider>
    </div>
  )
}
