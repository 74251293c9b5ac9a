/** The faults that may be used against the learner's invariants, and the buttons that search with them or save them as a Check. */
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { Language } from '../../platform/language.ts'
import { sendCommand } from '../../session/cluster-worker.ts'
import { setMainFile } from '../../session/state.ts'
import { suggestCommand } from '../../session/terminals.ts'
import { InlineCode } from '../../ui/InlineCode.tsx'
import { createSearch, type Search } from '../search/create-search.ts'
import { isSearching } from '../search/state.ts'
import { useSearchState } from '../search/use-search.ts'
import { invariantsQueries } from './ask.ts'
import { FAULT_COUNTS, OFFERED_FAULTS } from './model.ts'
import { SearchPanel } from './SearchPanel.tsx'
import { INVARIANT_STRINGS } from './strings.ts'
import type { Invariants } from './use-invariants.ts'

export interface AttackSetting {
  readonly canSearch: boolean
  readonly storageKey: string
  readonly language: Language
}

type AttackProps = AttackSetting & Pick<Invariants, 'set' | 'change'>

/** A search goes on while the learner looks at another tab. */
const searches = new Map<string, Search>()

function searchOf(storageKey: string): Search {
  const search = searches.get(storageKey) ?? createSearch({ storageKey })
  searches.set(storageKey, search)
  return search
}

function FaultChoice({ set: { kinds, maxFaults }, change, language }: AttackProps) {
  const strings = INVARIANT_STRINGS[language]
  const toggle = (toggled: string) =>
    change({ kinds: OFFERED_FAULTS.filter((kind) => kinds.includes(kind) !== (kind === toggled)) })
  return (
    <fieldset class="invariant-faults">
      <legend>{strings.faults}</legend>
      {OFFERED_FAULTS.map((kind) => (
        <label key={kind} title={kind}>
          <input type="checkbox" checked={kinds.includes(kind)} onChange={() => toggle(kind)} />
          {strings.fault[kind]}
        </label>
      ))}
      <label>
        {strings.maxFaults}
        <select value={maxFaults} onChange={({ currentTarget }) => change({ maxFaults: Number(currentTarget.value) })}>
          {FAULT_COUNTS.map((count) => (
            <option key={count} value={count}>
              {strings.upTo(count)}
            </option>
          ))}
        </select>
      </label>
    </fieldset>
  )
}

export function Attack(props: AttackProps): JSX.Element {
  const { set, storageKey, language } = props
  const strings = INVARIANT_STRINGS[language]
  const search = searchOf(storageKey)
  const state = useSearchState(search)
  const [isOpen, setOpen] = useState(isSearching(state))
  const [note, setNote] = useState<{ readonly text: string; readonly command?: string }>()
  const fail = () => setNote({ text: strings.failed })
  const start = async () => {
    setNote(set.kinds.length === 0 ? { text: strings.noFault } : undefined)
    if (set.kinds.length > 0) search.start(await invariantsQueries.source(set))
    setOpen(set.kinds.length > 0)
  }
  const onSearch = () => start().catch(fail)
  const save = async () => {
    const file = await invariantsQueries.checkFile(set)
    sendCommand({ type: 'save', ...file })
    setMainFile(file.path)
    setNote({ text: strings.saved(file.path), command: `kubefold check ~/${file.path}` })
  }
  return (
    <>
      <div class="invariant-actions">
        {props.canSearch && (
          <button type="button" class="main" title={strings.attackHelp} onPointerEnter={search.warm} onClick={onSearch}>
            {strings.attack}
          </button>
        )}
        <button type="button" onClick={() => save().catch(fail)}>
          {strings.save}
        </button>
        {state.status !== 'idle' && (
          <button type="button" class="link" aria-expanded={isOpen} onClick={() => setOpen(true)}>
            {strings.showSearch}
          </button>
        )}
      </div>
      <p role="status">
        {note && <InlineCode text={`${note.text} `} />}
        {note?.command && (
          <button type="button" class="link" onClick={() => suggestCommand(note.command!, { shouldRun: true })}>
            <code>{note.command}</code>
          </button>
        )}
      </p>
      <FaultChoice {...props} />
      {isOpen && (
        <SearchPanel search={search} set={set} language={language} onSearch={onSearch} onClose={() => setOpen(false)} />
      )}
    </>
  )
}
