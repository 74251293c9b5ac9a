/** The form in which an invariant is written or edited. A mistake shows after a pause in typing, and keeps the text. */

import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import type { Language } from '../../platform/language.ts'
import { ConditionInput } from '../conditions/ConditionInput.tsx'
import type { ConditionNames } from '../conditions/completion.ts'
import type { ConditionError } from '../conditions/errors.ts'
import { invariantsQueries } from './ask.ts'
import { type Invariant, MAX_CONDITION_LENGTH, MAX_INVARIANTS } from './model.ts'
import { INVARIANT_STRINGS } from './strings.ts'

interface ConditionFormProps {
  readonly language: Language
  readonly names: ConditionNames | undefined
  readonly others: readonly Invariant[]
  /** The text of the invariant that is being edited. */
  readonly initial?: string
  readonly onAccept: (text: string) => void
}

const PAUSE_MILLIS = 1200

export function ConditionForm({ language, names, others, initial, onAccept }: ConditionFormProps): JSX.Element {
  const strings = INVARIANT_STRINGS[language]
  const [text, setText] = useState(initial ?? '')
  const [judged, setJudged] = useState<{ readonly text: string; readonly error: ConditionError | undefined }>()
  const errorOf = async (typed: string): Promise<ConditionError | undefined> => {
    if (others.length >= MAX_INVARIANTS) return { message: strings.tooMany(MAX_INVARIANTS) }
    if (typed.length > MAX_CONDITION_LENGTH) return { message: strings.tooLong(MAX_CONDITION_LENGTH) }
    if (others.some((other) => other.text === typed.trim())) return { message: strings.duplicate }
    return invariantsQueries.error(typed, language).catch(() => ({ message: strings.failed }))
  }
  const isValid = async (typed: string): Promise<boolean> => {
    if (typed.trim() === '') return false
    const error = await errorOf(typed)
    setJudged({ text: typed, error })
    return !error
  }
  useEffect(() => {
    const timer = setTimeout(() => isValid(text), PAUSE_MILLIS)
    return () => clearTimeout(timer)
  }, [text, others.length])
  const submit = async (typed: string) => {
    if (!(await isValid(typed))) return
    setText((present) => (present === typed ? '' : present))
    onAccept(typed.trim())
  }
  return (
    <div class="invariant-form">
      <ConditionInput
        value={text}
        onChange={setText}
        onSubmit={submit}
        language={language}
        names={names}
        error={judged?.text === text ? judged.error : undefined}
      />
      <button type="button" disabled={text.trim() === ''} onClick={() => submit(text)}>
        {initial === undefined ? strings.watch : strings.update}
      </button>
    </div>
  )
}
