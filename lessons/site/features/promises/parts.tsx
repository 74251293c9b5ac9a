/** What the stages of a promise share. */
import type { ComponentChildren, JSX } from 'preact'
import { useEffect } from 'preact/hooks'
import type { CheckSource } from '#engine/check/model/run-plan.ts'
import type { PromiseTask, PromiseVerdict } from '#exercises/promises/task.ts'
import type { Language } from '../../platform/language.ts'
import { InlineCode } from '../../ui/InlineCode.tsx'
import type { Connection } from '../player/connection.ts'
import type { Search } from '../search/create-search.ts'
import { isSearching } from '../search/state.ts'
import { useSearch } from '../search/use-search.ts'
import type { PromiseStrings } from './strings.ts'
import type { PromiseStage, PromiseWork } from './work.ts'

export interface StageProps {
  readonly task: PromiseTask
  /** The Check with the manifests before the repair. */
  readonly original: CheckSource
  readonly language: Language
  readonly strings: PromiseStrings
  readonly connection: Connection
  readonly work: PromiseWork
  readonly change: (changes: Partial<PromiseWork>) => void
  /** Marks this stage as passed. */
  readonly pass: () => void
  readonly goTo: (stage: PromiseStage) => void
}

/** That of the search, so that an attack by hand meets the same Pods. */
export const SEED = 1

export interface Trial {
  readonly search: Search
  readonly start: () => void
  readonly isRunning: boolean
  readonly isStale: boolean
  /** Undefined unless a search of the present source has given one. */
  readonly verdict: PromiseVerdict | undefined
}

function verdictOf({ state: { outcome, checks } }: Search): PromiseVerdict | undefined {
  if (outcome !== 'held') return outcome
  const bound = checks[0]?.result?.bound?.type
  return bound === 'all-cases' || bound === 'tried-cases' ? 'kept' : 'inconclusive'
}

/** A stored search of `source`. With `isFresh`, what an earlier attempt has stored is forgotten. */
export function useTrial(key: string, source: CheckSource, isFresh: boolean): Trial {
  const search = useSearch({ storageKey: `promise/${key}` })
  useEffect(() => void (isFresh && search.clear()), [])
  const isStale = JSON.stringify(search.state.source?.files) !== JSON.stringify(source.files)
  return {
    search,
    start: () => search.start(source, { stopsAtFirstViolation: true }),
    isRunning: !isStale && isSearching(search.state),
    isStale,
    verdict: isStale ? undefined : verdictOf(search),
  }
}

interface OutcomeProps {
  readonly text: string | undefined
  readonly isGood: boolean
  /** The way to the next stage, which is shown with a good outcome. */
  readonly children?: ComponentChildren
}

/** It is present while it is empty, so that a screen reader announces the text. */
export const Outcome = ({ text, isGood, children }: OutcomeProps): JSX.Element => (
  <div class={text ? 'promise-outcome promise-row' : 'visually-hidden'} data-good={String(isGood)}>
    <p role="status">{text}</p>
    {isGood && children}
  </div>
)

export const Hint = ({
  label,
  text,
}: {
  readonly label: string
  readonly text: string | undefined
}): JSX.Element | null =>
  text === undefined ? null : (
    <details class="promise-fold">
      <summary>{label}</summary>
      <p>
        <InlineCode text={text} />
      </p>
    </details>
  )

export const FileText = ({ text }: { readonly text: string }): JSX.Element => (
  // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it
  <pre class="promise-text" tabIndex={0} lang="en">
    {text}
  </pre>
)
