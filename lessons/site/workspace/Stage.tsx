/**
 * The stage, which is the interactive panel next to a lesson: cluster map, terminal, files, pictures (live diagrams) and time controls. All
 * of them show one simulated cluster, which runs in a web worker. A frame is a state update from the worker.
 */

import { useEffect, useLayoutEffect, useState } from 'preact/hooks'
import { isRunLinkText, sessionInUrl } from '#shared/share-link.ts'
import { offerBrowser } from '../features/browser/open.ts'
import { FileDrop } from '../features/files/FileDrop.tsx'
import { showPicture } from '../features/pictures/shown-picture.ts'
import { LazyStepNotice } from '../features/steps/LazyStepNotice.tsx'
import { LazyLiveShop, PROSE_SIZE_WITH_SHOP } from '../features/storefront/LazyLiveShop.tsx'
import { useShopOfLesson } from '../features/storefront/use-shop-of-lesson.ts'
import { LazyTaskBar } from '../features/task-bar/LazyTaskBar.tsx'
import { FetchNotice } from '../features/terminal/FetchNotice.tsx'
import { TerminalPane } from '../features/terminal/TerminalPane.tsx'
import { LazyTerminalSearch } from '../features/terminal-search/LazyTerminalSearch.tsx'
import { TimeBar } from '../features/time/TimeBar.tsx'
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
import { dismissNotice, getState, notify } from '../session/state.ts'
import { useUiState } from '../session/use-ui-state.ts'
import { OffersWhy } from '../session/why.ts'
import { lazyComponent } from '../ui/lazy-component.tsx'
import { Splitter } from '../ui/Splitter.tsx'
import { STRINGS, type Strings } from '../ui/strings.ts'
import { ClusterSwitch } from './ClusterSwitch.tsx'
import { useShortcuts, useShowEditor } from './focus.ts'
import type { HelpProps } from './KeyboardHelp.tsx'
import { ConflictNotice, DownloadNotice, SessionNotice } from './Notices.tsx'
import { PaneBar, StrictSection, UpperSection } from './Sections.tsx'
import type { StageProps } from './stage-props.ts'
import { useHiddenTabs } from './use-hidden-tabs.ts'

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
const FileOfferNotice = lazyComponent(
  async () => (await import('../features/files/FileOfferNotice.tsx')).FileOfferNotice,
)

function FileOffer({ strings }: { readonly strings: Strings }) {
  const hasOffer = useUiState((state) => state.fileOffer !== undefined)
  return useCluster() === 'lesson' && hasOffer ? <FileOfferNotice strings={strings} /> : null
}

/** A narrow screen shows the map above the terminal, unless it is too short for both. */
function useMapAboveTerminal({ kind }: StageProps): boolean {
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

async function openForPage({ name, language, origin, exercise, kind, picture, etcd }: StageProps): Promise<void> {
  const exam = isAssessment(kind)
  Object.assign(globalThis, { kubefoldHash: sessionQueries.hash })
  const onOpen = () => {
    if (picture) showPicture({ name: picture }, true)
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

export function Stage(props: StageProps) {
  const { kind, language } = props
  const free = kind === 'playground'
  const strict = kind === 'strict-exam'
  const exam = isAssessment(kind)
  const isWithheld = withholdsHelp(kind)
  const strings = STRINGS[props.language]
  // Undefined until the help is first opened.
  const [isHelpOpen, setHelpOpen] = useState<boolean>()
  const showsFiles = useUiState(({ pane, frame }) => pane === 'files' || frame?.editing !== undefined)
  // The "Why?" panel lies over the upper pane, and needs its room.
  const isFolded = useUiState((state) => (state.isFolded ?? props.folded ?? false) && !state.whyQuestion)
  const withMap = useMapAboveTerminal(props) && !isFolded
  const section = { ...props, ...useHiddenTabs(props.lesson), strings, withMap, isFolded }
  const isInProject = kind === 'project'
  const hasShop = useShopOfLesson(props.shop ?? false, props.exercise) || isInProject
  const isTerminalOnly = strict ? !showsFiles : isFolded
  useEffect(() => changeHelpSettings({ language, isWithheld, showsShop: hasShop }), [isWithheld, hasShop])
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
        <SessionNotice strings={strings} />
        <DownloadNotice strings={strings} />
        <LazyStepNotice language={language} />
        <FileOffer strings={strings} />
        <FileDrop strings={strings} isRefused={strict} />
        <FetchNotice strings={strings} />
        <LazyTerminalSearch language={language} name={props.name} />
        {!exam && <ConflictNotice strings={strings} />}
        <StorageNotice strings={strings} page={props.name} />
        {kind !== 'embed' && <LazyTaskBar language={language} />}
      </div>
      <OffersWhy.Provider value={!isWithheld}>
        {strict ? <StrictSection {...section} isOpen={showsFiles} /> : <UpperSection {...section} />}
        <LazyWhyPanel language={language} cost={props.whyCost} />
        {!isTerminalOnly && <Splitter name="upper" label={strings.resizeUpper} />}
        <TerminalPane strings={strings} free={free} />
      </OffersWhy.Provider>
      {hasShop && <LazyLiveShop {...props} />}
      <TimeBar strings={strings} help={() => setHelpOpen(true)} exam={exam} strict={strict} />
      <PaneBar {...section} />
      {isHelpOpen !== undefined && (
        <KeyboardHelp strings={strings} language={props.language} open={isHelpOpen} close={() => setHelpOpen(false)} />
      )}
    </div>
  )
}
