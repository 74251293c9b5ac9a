/** The learner edits the manifests, until the author's Check holds in every case. */
import type { JSX } from 'preact'
import { useEffect } from 'preact/hooks'
import { type Files, isRepair, repairedSource } from '#exercises/promises/task.ts'
import { ConfirmButton } from '../../ui/ConfirmButton.tsx'
import { InlineCode } from '../../ui/InlineCode.tsx'
import { FileEditor } from '../search/FileEditor.tsx'
import { SearchView } from '../search/SearchView.tsx'
import { FileTabs } from './FileTabs.tsx'
import { FileText, Outcome, type StageProps, useTrial } from './parts.tsx'

interface ManifestsProps extends StageProps {
  readonly files: Files
  readonly onSave: () => void
}

function Manifests({ task, strings, work, change, files, onSave }: ManifestsProps): JSX.Element {
  const edit = (path: string, text: string): void => {
    const { [path]: _former, ...others } = work.files
    change({ files: text === task.files[path] ? others : { ...others, [path]: text } })
  }
  const noteOf = (path: string): string | undefined => {
    if (!task.editable.includes(path)) return strings.readOnly
    return files[path] === task.files[path] ? undefined : strings.edited
  }
  const render = (path: string): JSX.Element =>
    task.editable.includes(path) ? (
      <FileEditor key={path} path={path} text={files[path]!} onChange={(text) => edit(path, text)} onSave={onSave} />
    ) : (
      <FileText text={files[path]!} />
    )
  return <FileTabs task={task} noteOf={noteOf} render={render} />
}

/** The solution follows the last hint. */
const Hints = ({ task, language, strings, work }: StageProps): JSX.Element => (
  <div class="promise-hints" aria-live="polite">
    {task.hints.slice(0, work.hints).map((hint) => (
      <p key={hint.en}>
        <InlineCode text={hint[language]} />
      </p>
    ))}
    {work.hints >= task.hints.length &&
      Object.entries(task.solution).map(([name, text]) => (
        <details key={name} class="promise-fold">
          <summary>{strings.solution(name)}</summary>
          <FileText text={text} />
        </details>
      ))}
  </div>
)

export function RepairStage(props: StageProps): JSX.Element {
  const { task, language, strings, work, change, pass } = props
  const source = repairedSource(task, work.files)
  const isUnchanged = Object.keys(work.files).length === 0
  const { search, start, isRunning, isStale, verdict } = useTrial(`${task.name}/repair`, source, isUnchanged)
  const isTooLong = !isRepair(work.files)
  const test = (): void => void (isRunning || isTooLong || start())
  const hintsLeft = Math.max(0, task.hints.length - work.hints)
  useEffect(() => {
    if (verdict !== 'kept') return
    change({ kept: work.files })
    pass()
  }, [verdict])
  return (
    <>
      <p>
        {strings.repairIntro(task.budget)}
        {task.also.length > 0 && strings.also}
      </p>
      {task.also.length > 0 && (
        <ul class="promise-also">
          {task.also.map((text) => (
            <li key={text.en}>
              <InlineCode text={text[language]} />
            </li>
          ))}
        </ul>
      )}
      <Manifests {...props} files={source.files} onSave={test} />
      <div class="promise-row">
        <button type="button" class="main" aria-disabled={isRunning || isTooLong} onClick={test}>
          {strings.testRepair}
        </button>
        <button
          type="button"
          aria-disabled={hintsLeft === 0}
          onClick={() => hintsLeft > 0 && change({ hints: work.hints + 1 })}
        >
          {strings.nextHint(hintsLeft)}
        </button>
        <ConfirmButton {...strings.reset} onConfirm={() => change({ files: {} })} />
      </div>
      <Hints {...props} />
      <Outcome text={isTooLong ? strings.tooLong : verdict && strings.repaired[verdict]} isGood={verdict === 'kept'} />
      <SearchView search={search} language={language} isStale={isStale} hidesCure />
    </>
  )
}
