/** The learner edits the manifests, until the author's Check holds in every case. */

import type { ComponentChildren, JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import type { PlannedFault } from '#engine/check/model/run-plan.ts'
import { isRepair, repairedSource } from '#exercises/promises/task.ts'
import { prose } from '#shared/markup.ts'
import { Card } from '#shared/player/card.ts'
import { ConfirmButton } from '../../ui/ConfirmButton.tsx'
import { lazyComponent } from '../../ui/lazy-component.tsx'
import { FileListing } from '../player/parts.tsx'
import type { Bound } from '../search/state.ts'
import { Attack } from './Attack.tsx'
import { Counterexample } from './Counterexample.tsx'
import { applicationFiles, filesPane, textPanes } from './panes.tsx'
import type { Setting, StageProps } from './setting.ts'
import { PROMISE_STRINGS } from './strings.ts'
import { headingOfTrial, type Trial, useTrial } from './trial.tsx'
import { hasOutdatedFiles } from './work.ts'

const FilesEditor = lazyComponent(async () => (await import('../files/FilesEditor.tsx')).FilesEditor)

const reveal = (element: HTMLElement | null): void => element?.scrollIntoView({ block: 'nearest' })

/** The solution follows the last hint. */
const Hints = ({ task, setting: { language }, work }: StageProps): JSX.Element => (
  <div class="promise-hints" aria-live="polite" tabIndex={work.hints > 0 ? 0 : -1}>
    {task.hints.slice(0, work.hints).map((hint) => (
      <p key={hint.en} ref={reveal}>
        {prose(hint[language])}
      </p>
    ))}
    {work.hints >= task.hints.length && (
      <div ref={reveal}>
        {Object.entries(task.solution).map(([name, text]) => (
          <FileListing key={name} title={PROMISE_STRINGS[language].solution(name)} text={text} />
        ))}
      </div>
    )}
  </div>
)

interface EditingProps extends StageProps {
  readonly trial: Trial
  readonly onTest: () => void
  readonly onEdit: () => void
}

function Editing(props: EditingProps): JSX.Element {
  const { task, setting, work, change, trial, onTest, onEdit } = props
  const { language, source } = setting
  const strings = PROMISE_STRINGS[language]
  const edit = (path: string, text: string): void => {
    const { [path]: _former, ...others } = work.files
    onEdit()
    change({ files: text === task.files[path] ? others : { ...others, [path]: text } })
  }
  const isTooLong = !isRepair(work.files)
  const test = (): void => void (trial.isRunning || isTooLong || onTest())
  const hintsLeft = Math.max(0, task.hints.length - work.hints)
  return (
    <Card
      {...setting}
      lead={isTooLong ? strings.tooLong : hasOutdatedFiles(work) ? strings.outdated : strings.repairIntro(task.budget)}
      {...(!trial.counterexample && headingOfTrial(trial, language))}
      panes={[filesPane(strings.originals, task, task.files)]}
      tools={
        <>
          {setting.tools}
          <ConfirmButton {...strings.reset} onConfirm={() => change({ files: {} })} />
        </>
      }
      chart={<Hints {...props} />}
      controls={
        <button
          type="button"
          aria-disabled={hintsLeft === 0}
          onClick={() => hintsLeft > 0 && change({ hints: work.hints + 1 })}
        >
          {strings.hint}
        </button>
      }
      status={strings.hintsLeft(hintsLeft)}
      actions={
        <button type="button" class="main" aria-disabled={trial.isRunning || isTooLong} onClick={test}>
          {strings.testRepair}
        </button>
      }
    >
      <div class="promise-editor">
        <FilesEditor files={applicationFiles(source.files)} editable={task.editable} onChange={edit} onSave={test} />
      </div>
    </Card>
  )
}

interface KeptProps {
  readonly setting: Setting
  readonly bound: Bound
  readonly actions: ComponentChildren
}

/** The learner may attack the repaired cluster too. */
function Kept({ setting, bound, actions }: KeptProps): JSX.Element {
  const { language, budget, panes = [] } = setting
  const strings = PROMISE_STRINGS[language]
  const [faults, setFaults] = useState<readonly PlannedFault[]>([])
  const heading = { verdict: { look: 'holds', text: strings.kept }, lead: strings.scope(bound.count, budget) } as const
  const kinds = budget.kinds.map(({ kind, description }) => `${strings.verbs[kind]} · ${description[language]}`)
  const tried = textPanes(
    strings.tried,
    strings.cases,
    ...kinds,
    bound.type === 'tried-cases' ? strings.skipped : undefined,
  )
  return (
    <Attack
      setting={{ ...setting, panes: [...tried, ...panes] }}
      heading={faults.length === 0 ? heading : undefined}
      {...{ faults, setFaults, actions }}
    />
  )
}

export function RepairStage(props: StageProps): JSX.Element {
  const { task, work, change } = props
  const strings = PROMISE_STRINGS[props.setting.language]
  const source = repairedSource(task, work.files)
  const setting = { ...props.setting, source, panes: [filesPane(strings.files, task, source.files)] }
  const trial = useTrial(source, `${task.name}/repair`)
  const { verdict, counterexample, result, search } = trial
  const [isEditing, setEditing] = useState(false)
  useEffect(() => {
    // The stored search of an attempt that has been erased must not count.
    if (Object.keys(work.files).length === 0) search.clear()
    search.warm()
  }, [])
  useEffect(() => void (verdict === 'kept' && change({ kept: work.files })), [verdict])
  const onEdit = (): void => setEditing(true)
  const onTest = (): void => {
    setEditing(false)
    trial.start()
  }
  const actions = (
    <button type="button" class={counterexample ? 'main' : ''} onClick={onEdit}>
      {counterexample ? strings.stages.repair : strings.edit}
    </button>
  )
  if (!isEditing && counterexample) return <Counterexample {...{ setting, actions }} playback={counterexample} />
  if (!isEditing && verdict === 'kept') return <Kept {...{ setting, actions }} bound={result!.bound!} />
  return <Editing {...props} {...{ setting, trial, onTest, onEdit }} />
}
