/**
 * Runs the terminal's `kubefold` commands in workers of their own, and shows the search and its counterexample beside
 * the terminal. The panel opens by itself when a Check is broken, unless the command's output is piped or redirected.
 *
 * The reader's cluster keeps running meanwhile, and Ctrl-C or Stop ends the search. "Show the runs" opens the panel for
 * any search, also while it runs or after a reload. It has one square for each run, which plays that run. A search is
 * marked as out of date once a file that it has read changes. Reports, scenarios and `--fix` exist only in the real
 * command.
 */
import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import type { SearchCommandOutput } from '#engine/check/terminal/search-command.ts'
import { INTERRUPTED } from '#engine/cluster/terminal/help-state.ts'
import type { Language } from '../../platform/language.ts'
import { queriesOf, sessionQueries } from '../../session/cluster-worker.ts'
import { getState } from '../../session/state.ts'
import { useUiState } from '../../session/use-ui-state.ts'
import { PlayerPanel } from '../player/PlayerPanel.tsx'
import type { Search } from '../search/create-search.ts'
import { SearchView } from '../search/SearchView.tsx'
import { isSearching, type SearchState } from '../search/state.ts'
import { useSearch } from '../search/use-search.ts'
import { endSearch, failureOutput, pendingSearchId } from './pending.ts'

const terminalSearchQueries = queriesOf<typeof import('./queries.ts')>('terminal-search/queries')

export interface TerminalSearchProps {
  readonly language: Language
  /** The name of the page's workspace. */
  readonly name: string
}

const EN = { running: 'Running:', last: 'Last search:', stop: 'Stop', show: 'Show the runs', dismiss: 'Dismiss' }

const ZH_CN: typeof EN = {
  running: '正在运行：',
  last: '上次搜索：',
  stop: '停止',
  show: '查看各次运行',
  dismiss: '关闭',
}

const TEXTS = { en: EN, 'zh-cn': ZH_CN } as const

function outputOf({ output, crash }: SearchState): SearchCommandOutput {
  if (output) return output
  if (crash === undefined) return { out: '', err: 'kubefold: the search was stopped\n', code: INTERRUPTED }
  return failureOutput(`the search failed: ${crash || 'its code could not be loaded'}`)
}

type View = 'panel' | 'notice' | 'none'

/**
 * The panel covers the lesson, so it opens by itself only for a broken Check whose report goes to the terminal, and only once.
 * Returns the function that abandons the command.
 */
function runPending(search: Search, id: string, show: (view: View) => void): () => void {
  let isAbandoned = false
  let unsubscribe: (() => void) | undefined
  void sessionQueries.fileSystem().then((files) => {
    const pending = getState().frame?.search
    if (isAbandoned || !pending) return
    search.startCommand({ argv: pending.argv, directory: pending.directory, files })
    show('notice')
    let mayOpen = pending.printsToTerminal
    unsubscribe = search.subscribe((state) => {
      if (mayOpen && state.outcome === 'broken') {
        mayOpen = false
        show('panel')
      }
      if (isSearching(state)) return
      unsubscribe?.()
      endSearch(id, outputOf(state))
    })
  })
  return () => {
    isAbandoned = true
    unsubscribe?.()
    search.stop()
  }
}

/** Whether a file or a folder that the search has read is different now. */
function useStaleness({ inputs }: SearchState, isShown: boolean): boolean {
  // A command may write files long after it was entered.
  const activity = useUiState(({ sessionChanges, frame }) => [sessionChanges, frame?.busy, frame?.second.busy].join())
  const [changed, setChanged] = useState<SearchState['inputs']>()
  useEffect(() => {
    if (!isShown || !inputs) return
    void terminalSearchQueries.inputsChanged(inputs).then((isChanged) => setChanged(isChanged ? inputs : undefined))
  }, [activity, isShown, inputs])
  return inputs !== undefined && changed === inputs
}

export function TerminalSearch({ language, name }: TerminalSearchProps): JSX.Element | null {
  const texts = TEXTS[language]
  const pending = useUiState(pendingSearchId)
  const preset = useUiState((state) => state.preset)
  const search = useSearch({ storageKey: `terminal.${name}.${preset}` })
  const [view, setView] = useState<View>('notice')
  useEffect(() => (pending === undefined ? undefined : runPending(search, pending, setView)), [pending, search])
  const { state } = search
  const hasRuns = state.checks.length > 0
  const isStale = useStaleness(state, view === 'panel')
  const isRunning = isSearching(state)
  const command = state.argv?.join(' ') ?? ''
  if (view === 'panel' && hasRuns)
    return (
      <PlayerPanel title={command} language={language} onClose={() => setView('notice')}>
        <SearchView search={search} language={language} isStale={isStale} />
      </PlayerPanel>
    )
  if (view === 'none' || !(isRunning || hasRuns)) return null
  return (
    <div class="notice terminal-search" role="status">
      <p>
        {isRunning ? texts.running : texts.last} <code>{command}</code>
      </p>
      {hasRuns && (
        <button type="button" onClick={() => setView('panel')}>
          {texts.show}
        </button>
      )}
      <button type="button" onClick={isRunning ? search.stop : () => setView('none')}>
        {isRunning ? texts.stop : texts.dismiss}
      </button>
    </div>
  )
}
