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
import { hintsOfCard } from './hints.tsx'
import { applicationFiles, filesPane, textPanes } from './panes.tsx'
import type { Setting, StageProps } from './setting.ts'
import { PROMISE_STRINGS } from './strings.ts'
import { findingText, headingOfTrial, obstacleOf, type Trial, useTrial } from './trial.tsx'
import { hasOutdatedFiles } from './work.ts'

const FilesEditor = lazyComponent(async () => (await import('../files/FilesEditor.tsx')).FilesEditor)

/** The solution comes with the last hint. */
function hintsOf({ task: { hints, solution }, setting: { language } }: StageProps): readonly ComponentChildren[] {
  const listings = Object.entries(solution).map(([name, text]) => (
    <FileListing key={name} title={PROMISE_STRINGS[language].solution(name)} text={text} />
  ))
  const texts = hints.map((hint) => prose(hint[language]))
  return [...texts.slice(0, -1), [texts.at(-1), listings]]
}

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
  const files = applicationFiles(source.files)
  const obstacle = obstacleOf(trial)
  const cited = obstacle && obstacle.file in files ? { ...obstacle, message: findingText(obstacle) } : undefined
  const intro = hasOutdatedFiles(work) ? strings.outdated : prose(strings.repairIntro(task.budget))
  return (
    <Card
      {...setting}
      lead={isTooLong ? strings.tooLong : intro}
      {...(!trial.counterexample && headingOfTrial(trial, language))}
      {...(cited && { lead: strings.undecidedAt(`${cited.file}:${cited.line}`) })}
      panes={[filesPane(strings.originals, task, task.files)]}
      tools={
        <>
          {setting.tools}
          <ConfirmButton {...strings.reset} onConfirm={() => change({ files: {} })} />
        </>
      }
      {...hintsOfCard(hintsOf(props), work.hints, (hints) => change({ hints }), strings)}
      actions={
        <button
          type="button"
          class="main"
          aria-disabled={isTooLong}
          onClick={trial.isRunning ? trial.search.stop : test}
        >
          {trial.isRunning ? strings.stop : strings.testRepair}
        </button>
      }
    >
      <div class="promise-editor">
        <FilesEditor {...{ files, cited }} editable={task.editable} onChange={edit} onSave={test} />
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
