/** The open question, which unfolds into all others, and the choice between the two versions of its example. */
import type { JSX } from 'preact'
import { useRef } from 'preact/hooks'
import { linkedWork, loadDraft } from '../../features/workbench/drafts.ts'
import { OWN_WORK, type Topic } from './examples.ts'
import type { WorkbenchStrings } from './strings.ts'
import type { Work } from './use-work.ts'

interface Props {
  readonly topics: readonly Topic[]
  readonly work: Work
  readonly strings: WorkbenchStrings
}

function titleOfWork(name: string, strings: WorkbenchStrings): string {
  if (name === OWN_WORK) return strings.own
  const source = loadDraft(name)
  return strings.linked(source?.name ?? source?.path ?? '')
}

export function QuestionPicker({ topics, work, strings }: Props): JSX.Element {
  const list = useRef<HTMLDetailsElement>(null)
  const example = topics
    .flatMap(({ examples }) => examples)
    .find(({ wrong, right }) => [wrong.name, right.name].includes(work.name))
  const groups = [
    {
      title: strings.yours,
      choices: [OWN_WORK, ...linkedWork()].map((name) => ({ name, text: titleOfWork(name, strings) })),
    },
    ...topics.map(({ title, examples }) => ({
      title,
      choices: examples.map(({ wrong, question }) => ({ name: wrong.name, text: question })),
    })),
  ]
  const choose = (name: string): void => {
    work.open(name)
    list.current!.open = false
    list.current!.querySelector('summary')!.focus()
  }
  return (
    <div class="workbench-head">
      <details ref={list}>
        <summary>
          <strong>{example?.question ?? titleOfWork(work.name, strings)}</strong> <span>{strings.choose}</span>
        </summary>
        <div class="workbench-questions">
          {groups.map(({ title, choices }) => (
            <fieldset key={title}>
              <legend>{title}</legend>
              {choices.map(({ name, text }) => (
                <button
                  key={name}
                  type="button"
                  aria-current={name === (example?.wrong.name ?? work.name)}
                  onClick={() => choose(name)}
                >
                  {text}
                </button>
              ))}
            </fieldset>
          ))}
        </div>
      </details>
      {example && (
        <fieldset class="workbench-versions" aria-label={strings.version}>
          {(['wrong', 'right'] as const).map((version) => (
            <button
              key={version}
              type="button"
              aria-pressed={example[version].name === work.name}
              onClick={() => work.open(example[version].name)}
            >
              {strings[version]}
            </button>
          ))}
        </fieldset>
      )}
    </div>
  )
}
