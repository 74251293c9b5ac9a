/** An open promise: its stages, and the learner's work in them. */
import type { JSX } from 'preact'
import { useEffect, useMemo, useRef, useState } from 'preact/hooks'
import { CHECK_FILE, type PromiseTask, repairedSource } from '#exercises/promises/task.ts'
import type { Language } from '../../platform/language.ts'
import { useConnection } from '../player/connection.ts'
import { AttackStage } from './AttackStage.tsx'
import { FileTabs } from './FileTabs.tsx'
import { FileText, type StageProps } from './parts.tsx'
import { RepairStage } from './RepairStage.tsx'
import STYLE from './room.css?inline'
import { SearchStage } from './SearchStage.tsx'
import { PROMISE_STRINGS } from './strings.ts'
import { WriteStage } from './WriteStage.tsx'
import { loadWork, NO_WORK, type PromiseStage, type PromiseWork, STAGES, saveWork, workStore } from './work.ts'

interface PromiseRoomProps {
  readonly task: PromiseTask
  readonly language: Language
  readonly onKept: () => void
}

const VIEWS: Readonly<Record<PromiseStage, (props: StageProps) => JSX.Element>> = {
  write: WriteStage,
  attack: AttackStage,
  search: SearchStage,
  repair: RepairStage,
}

function useWork(name: string): Pick<StageProps, 'work' | 'change'> {
  const [work, setWork] = useState(() => loadWork(name) ?? NO_WORK)
  // Each tab stays at its own stage.
  const adopt = (): void => setWork(({ stage }) => ({ ...NO_WORK, ...loadWork(name), stage }))
  useEffect(() => workStore.at(name).watch(adopt), [])
  const change = (changes: Partial<PromiseWork>): void => {
    setWork((now) => ({ ...now, ...changes }))
    saveWork(name, changes)
  }
  return { work, change }
}

export function PromiseRoom({ task, language, onKept }: PromiseRoomProps): JSX.Element {
  const strings = PROMISE_STRINGS[language]
  const { work, change } = useWork(task.name)
  const connection = useConnection(language)
  const original = useMemo(() => repairedSource(task, {}), [task])
  const list = useRef<HTMLOListElement>(null)
  const stages = STAGES.filter((one) => one !== 'write' || task.condition)
  const stage = stages.includes(work.stage) ? work.stage : stages[0]!
  const View = VIEWS[stage]
  const pass = (): void => void (work.passed.includes(stage) || change({ passed: [...work.passed, stage] }))
  const goTo = (next: PromiseStage): void => {
    list.current!.querySelectorAll('button')[stages.indexOf(next)]!.focus()
    change({ stage: next })
  }
  useEffect(() => void (work.kept && onKept()), [work.kept])
  return (
    <>
      <style>{STYLE}</style>
      <ol class="promise-stages" aria-label={strings.stagesLabel} ref={list}>
        {stages.map((one, index) => (
          <li key={one}>
            <button type="button" aria-current={one === stage ? 'step' : undefined} onClick={() => goTo(one)}>
              {work.passed.includes(one) ? (
                <span class="is-passed" role="img" aria-label={strings.passed}>
                  ✓
                </span>
              ) : (
                <span aria-hidden="true">{index + 1}</span>
              )}
              {strings.stages[one]}
            </button>
          </li>
        ))}
      </ol>
      {task.mode !== 'words' && stage !== 'write' && (
        <details class="promise-fold">
          <summary>{strings.check}</summary>
          <FileText text={task.files[CHECK_FILE]!} />
        </details>
      )}
      {stage !== 'repair' && (
        <details class="promise-fold">
          <summary>{strings.files}</summary>
          <FileTabs task={task} render={(path) => <FileText text={task.files[path]!} />} />
        </details>
      )}
      <View {...{ task, original, language, strings, connection, work, change, pass, goTo }} />
    </>
  )
}
