/**
 * Shows the search against the learner's invariants, applies its fix to the cluster, and searches again.
 *
 * The search injects the ticked faults into copies of the cluster. "Try the fix" plays the broken run again with the
 * change. "Apply the fix" saves the changed objects as `fix.yaml`, with a number if that name is taken, and applies
 * that file.
 */
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { CheckSource } from '#engine/check/model/runs/run-plan.ts'
import type { Language } from '../../platform/language.ts'
import { sendCommand } from '../../session/cluster-worker.ts'
import { getState } from '../../session/state.ts'
import { useLiveAnswer } from '../../session/use-live-answer.ts'
import { InlineCode } from '../../ui/InlineCode.tsx'
import { PlayerPanel } from '../player/PlayerPanel.tsx'
import type { Search } from '../search/create-search.ts'
import { SearchView } from '../search/SearchView.tsx'
import { isSearching } from '../search/state.ts'
import { invariantsQueries } from './ask.ts'
import { workspaceTime } from './InvariantRow.tsx'
import { APPLY_FIX, type InvariantSet } from './model.ts'
import { runAndSettle } from './run-command.ts'
import { INVARIANT_STRINGS } from './strings.ts'

interface SearchPanelProps {
  readonly search: Search
  readonly set: InvariantSet
  readonly language: Language
  readonly onSearch: () => Promise<void>
  readonly onClose: () => void
}

const STALENESS_MILLIS = 500

export function SearchPanel({ search, set, language, onSearch, onClose }: SearchPanelProps): JSX.Element {
  const strings = INVARIANT_STRINGS[language]
  const { source } = search.state
  const [note, setNote] = useState('')
  const [isApplying, setApplying] = useState(false)
  const outdated = useLiveAnswer(
    async () =>
      JSON.stringify((await invariantsQueries.source(set)).files) === JSON.stringify(source?.files)
        ? undefined
        : source,
    [set, source],
    { interval: STALENESS_MILLIS },
  )
  const isStale = outdated !== undefined && outdated === source
  const apply = async (fixed: CheckSource): Promise<string> => {
    if (getState().frame?.busy) return strings.busy
    const file = await invariantsQueries.fixFile(source!, fixed)
    sendCommand({ type: 'save', ...file })
    if ((await runAndSettle(`${APPLY_FIX} ~/${file.path}`)) !== 'done') return strings.notApplied
    await onSearch()
    return strings.applied(file.path)
  }
  const onApplyFix = async (fixed: CheckSource) => {
    setApplying(true)
    setNote(await apply(fixed).catch(() => strings.failed))
    setApplying(false)
  }
  const searchAgain = () => {
    setNote('')
    void onSearch()
  }
  return (
    <PlayerPanel
      title={strings.attackFrom(workspaceTime(source?.start?.until ?? 0))}
      language={language}
      onClose={onClose}
    >
      <div class="invariant-actions">
        {(isStale || search.state.status === 'stopped') && !isApplying && !isSearching(search.state) && (
          <button type="button" class="main" onClick={searchAgain}>
            {strings.again}
          </button>
        )}
        <p role="status">
          <InlineCode text={isApplying ? strings.applying : isStale ? '' : note} />
        </p>
      </div>
      {/* The fix of an outdated search would undo what the learner has changed since. */}
      {!isApplying && (
        <SearchView search={search} language={language} isStale={isStale} {...(!isStale && { onApplyFix })} />
      )}
    </PlayerPanel>
  )
}
