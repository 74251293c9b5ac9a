/** The guarantees of Kubernetes itself, with the objects that violate them. They are evaluated only while they are unfolded. */

import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { Language } from '../../platform/language.ts'
import { useLiveAnswer } from '../../session/use-live-answer.ts'
import { invariantsQueries } from './ask.ts'
import { GUARANTEE_NOTES } from './guarantee-notes.ts'
import { StatusSign } from './InvariantRow.tsx'
import { INVARIANT_STRINGS } from './strings.ts'
import type { Guarantee } from './worker/guarantees.ts'

interface GuaranteesProps {
  /** The id of the page, such as `workloads/rollouts`. */
  readonly page: string
  readonly language: Language
}

const GUARANTEE_MILLIS = 500

function GuaranteeRow({
  description,
  because,
  kind,
  violations,
  language,
}: Guarantee & { readonly language: Language }) {
  const strings = INVARIANT_STRINGS[language]
  const [sentence, reason] = (language === 'zh-cn' && GUARANTEE_NOTES[description]?.chinese) || [description, because]
  const type = violations.length === 0 ? 'holds' : kind === 'always' ? 'broken' : 'not-yet'
  return (
    <li data-status={type}>
      <span role="img" aria-label={strings.status[type]}>
        <StatusSign type={type} />
      </span>
      <div>
        {strings.kind[kind] + sentence} <span class="quiet">{strings.because + reason}</span>
        {violations.map(({ object, message }) => (
          <p key={object} class="invariant-status" lang="en">
            {object}: {message}
          </p>
        ))}
      </div>
    </li>
  )
}

function GuaranteeLists({ page, language }: GuaranteesProps) {
  const strings = INVARIANT_STRINGS[language]
  const all = useLiveAnswer(() => invariantsQueries.guarantees(), [], { interval: GUARANTEE_MILLIS }) ?? []
  const own = all.filter(({ description }) =>
    GUARANTEE_NOTES[description]?.lessons.some((name) => page.endsWith(`/${name}`)),
  )
  const listOf = (guarantees: readonly Guarantee[]) => (
    <ul>
      {guarantees.map((guarantee) => (
        <GuaranteeRow key={guarantee.description} {...guarantee} language={language} />
      ))}
    </ul>
  )
  if (own.length === 0) return listOf(all)
  return (
    <>
      <h3>{strings.ofLesson}</h3>
      {listOf(own)}
      <h3>{strings.ofOthers}</h3>
      {listOf(all.filter((guarantee) => !own.includes(guarantee)))}
    </>
  )
}

export function Guarantees(props: GuaranteesProps): JSX.Element {
  const [isOpen, setOpen] = useState(false)
  return (
    <details class="guarantees" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{INVARIANT_STRINGS[props.language].guarantees}</summary>
      {isOpen && <GuaranteeLists {...props} />}
    </details>
  )
}
