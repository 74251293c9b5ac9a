/** The placement test: its start, its tasks and its result. Each answer is stored at once, so the test survives a reload. */
import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import type { TaskSummary } from '#exercises/review/task.ts'
import type { Catalogue } from '../../features/practice/catalogue.ts'
import {
  askedIn,
  LAST_START_SECONDS,
  nextPlacementTask,
  secondsOf,
  startingPage,
  USUAL_TASK_COUNT,
} from '../../features/practice/placement.ts'
import { addPractice, loadPractice, placementTime, unfinishedTest } from '../../features/practice/record.ts'
import { PRACTICE_STRINGS } from '../../features/practice/strings.ts'
import { useLearner } from '../../features/practice/use-download.ts'
import type { Language } from '../../platform/language.ts'
import { Loading } from './Loading.tsx'
import { PlacementResult } from './PlacementResult.tsx'
import { TaskRoom } from './TaskRoom.tsx'
import './practice.css'

interface OpenTask {
  readonly task: TaskSummary
  readonly number: number
  readonly progress: number
}

/** The next task of the stored test. If there is none, it stores the result. */
function advance(catalogue: Catalogue): OpenTask | undefined {
  const record = loadPractice()
  const startedAt = unfinishedTest(record)
  if (startedAt === undefined) return undefined
  const asked = askedIn(catalogue, record, startedAt)
  const task = nextPlacementTask(catalogue, asked, startedAt)
  if (task) return { task, number: asked.length + 1, progress: secondsOf(asked) / LAST_START_SECONDS }
  addPractice({ placement: { startedAt, start: startingPage(catalogue, asked) } })
  return undefined
}

export function PlacementPage({
  language,
  children,
}: {
  readonly language: Language
  readonly children?: ComponentChildren
}) {
  const strings = PRACTICE_STRINGS[language]
  const { value: learner, retry, refresh } = useLearner(language)
  const [open, setOpen] = useState<OpenTask | undefined>(undefined)
  const show = (task: OpenTask | undefined) => {
    setOpen(task)
    refresh()
  }
  const next = () => show(advance(learner!.catalogue))
  if (learner && open)
    return (
      <TaskRoom
        key={open.task.id}
        task={open.task}
        learner={learner}
        source="placement"
        language={language}
        position={strings.taskOfAbout(open.number, Math.max(open.number, USUAL_TASK_COUNT))}
        progress={open.progress}
        next={next}
        stop={() => show(undefined)}
      />
    )
  const hasResult = learner?.practice.placement !== undefined
  const isUnderWay = learner !== undefined && unfinishedTest(learner.practice) !== undefined
  const start = () => {
    if (!isUnderWay) addPractice({ testStartedAt: placementTime() })
    next()
  }
  return (
    <>
      {!hasResult && children}
      <div class="practice not-content" data-pagefind-ignore>
        {!learner && <Loading retry={retry} language={language} />}
        {learner && <PlacementResult learner={learner} language={language} />}
        {learner && (
          <p class="practice-actions">
            <button type="button" class={hasResult && !isUnderWay ? '' : 'main'} onClick={start}>
              {isUnderWay ? strings.continuePlacement : strings[hasResult ? 'repeatPlacement' : 'startPlacement']}
            </button>
          </p>
        )}
      </div>
    </>
  )
}
