/** The body of one answer: the chain with its evidence, the fix on request, and the lesson. */
import type { AnswerStep } from '#engine/diagnosis/text/answer.ts'
import type { Language } from '../../platform/language.ts'
import { pathTo } from '../../platform/paths.ts'
import { InlineCode } from '../../ui/InlineCode.tsx'
import { STRINGS } from '../../ui/strings.ts'
import type { PageAnswer } from './answers.ts'
import { WHY_STRINGS } from './strings.ts'

interface AnswerViewProps {
  readonly answer: PageAnswer
  readonly language: Language
  /** Puts a command at the prompt. */
  readonly type: (command: string) => void
}

/** It opens a new tab, so that the cluster and the answer stay. */
function LessonLink({ answer, language }: AnswerViewProps) {
  const strings = WHY_STRINGS[language]
  return (
    <p>
      <a href={pathTo(language, answer.lesson)} target="_blank" rel="noreferrer">
        {strings.lesson + answer.lessonTitle}
        <span class="visually-hidden"> ({strings.newTab})</span>
      </a>
    </p>
  )
}

function Evidence({ step, language, type }: AnswerViewProps & { readonly step: AnswerStep }) {
  const { typeCommand } = STRINGS[language]
  return (
    <>
      {step.evidence.map(({ command, shows }) => (
        <div key={command + shows} class="why-evidence">
          <button
            type="button"
            title={typeCommand}
            aria-label={`${typeCommand}: ${command}`}
            onClick={() => type(command)}
          >
            <span aria-hidden="true">▸</span> <code>{command}</code>
          </button>
          <p>
            {WHY_STRINGS[language].shows} <samp>{shows}</samp>
          </p>
        </div>
      ))}
    </>
  )
}

function Steps(props: AnswerViewProps) {
  const { steps } = props.answer
  const strings = WHY_STRINGS[props.language]
  // The last step is the cause, which has just been said.
  const symptoms = steps.slice(0, -1)
  const root = steps.at(-1)!
  return (
    <>
      {symptoms.length > 0 && (
        <>
          <h3>{strings.chain}</h3>
          <ol>
            {symptoms.map((step, at) => (
              <li key={at}>
                <InlineCode text={step.statement} />
                <Evidence {...props} step={step} />
              </li>
            ))}
          </ol>
        </>
      )}
      {root.evidence.length > 0 && <h3>{strings.evidence}</h3>}
      <Evidence {...props} step={root} />
    </>
  )
}

export function AnswerView(props: AnswerViewProps) {
  const { fix } = props.answer
  return (
    <>
      <Steps {...props} />
      <div class="why-advice">
        {fix !== undefined && (
          <details class="why-fix" onToggle={({ currentTarget }) => currentTarget.scrollIntoView({ block: 'nearest' })}>
            <summary>{WHY_STRINGS[props.language].showFix}</summary>
            <p>
              <InlineCode text={fix} />
            </p>
          </details>
        )}
        <LessonLink {...props} />
      </div>
    </>
  )
}

type AnswerListProps = Omit<AnswerViewProps, 'answer'> & {
  readonly heading: string
  readonly answers: readonly PageAnswer[]
}

/** Further answers, each folded under its cause. */
export function AnswerList({ heading, answers, ...props }: AnswerListProps) {
  if (answers.length === 0) return null
  return (
    <>
      <h3>{heading}</h3>
      {answers.map((answer, at) => (
        <details key={at}>
          <summary>
            <InlineCode text={answer.cause} />
          </summary>
          <AnswerView answer={answer} {...props} />
        </details>
      ))}
    </>
  )
}
