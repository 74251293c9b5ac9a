/** An open drill: the alert, the briefing, the criteria and the hints, or its post-mortem, next to its cluster. */
import { useEffect, useRef, useState } from 'preact/hooks'
import { hintTexts } from '#shared/drill-hints.ts'
import { drillsQueries } from '../../features/drills/ask.ts'
import { type Attempt, workspaceName } from '../../features/drills/attempts.ts'
import type { DrillView } from '../../features/drills/service.ts'
import { DRILL_STRINGS, type DrillStrings } from '../../features/drills/strings.ts'
import { Task } from '../../features/tasks/Task.tsx'
import { feedbackFor, isWaiting, needsAttention } from '../../features/tasks/task-feedback.ts'
import type { Language } from '../../platform/language.ts'
import { notify } from '../../session/state.ts'
import { useUiState } from '../../session/use-ui-state.ts'
import { ConfirmButton } from '../../ui/ConfirmButton.tsx'
import { InlineCode } from '../../ui/InlineCode.tsx'
import { STRINGS } from '../../ui/strings.ts'
import { Workspace } from '../../workspace/Workspace.tsx'
import { Briefing } from './Briefing.tsx'
import { Bullets, PostMortem } from './PostMortem.tsx'
import { attemptTitle } from './UnfinishedDrills.tsx'
import { type RunningAttempt, useAttempt } from './use-attempt.ts'
import { drillLink } from './use-open-drill.ts'

interface PanelProps {
  readonly view: DrillView
  readonly running: RunningAttempt
  readonly language: Language
}

async function share(code: string, strings: DrillStrings): Promise<void> {
  const link = drillLink(code)
  const isCopied = await navigator.clipboard?.writeText(link).then(
    () => true,
    () => false,
  )
  notify(isCopied ? strings.copied : strings.linkHere(link))
}

function Criteria({ view: { taskIds, text }, running: { graded }, language }: PanelProps) {
  const results = graded?.tasks ?? []
  // The feedback of a later criterion could name the cause that the learner has to find.
  const feedbackOf = (id: string): string | undefined => {
    const task = results.find((one) => one.id === id && (isWaiting(one) || needsAttention(one, results)))
    return task && feedbackFor(task, results, text.messages, language)
  }
  return (
    <>
      <h3>{DRILL_STRINGS[language].criteria}</h3>
      <ol class="tasks">
        {taskIds.map((id) => (
          <Task
            key={id}
            task={{ id, text: text.tasks[id]!, hints: [], answered: false }}
            state={graded?.tasks.find((task) => task.id === id)}
            feedback={feedbackOf(id)}
            strings={STRINGS[language]}
          />
        ))}
      </ol>
    </>
  )
}

function Help({ view, running: { attempt, message, takeHint, check }, language }: PanelProps) {
  const strings = DRILL_STRINGS[language]
  const isOpen = useUiState(({ frame, crashed }) => frame !== undefined && crashed === undefined)
  return (
    <>
      <div role="log" aria-label={strings.hints}>
        {hintTexts(view.text.causes, attempt.hints).map((hint) => (
          <p key={hint} class="hint">
            <InlineCode text={hint} />
          </p>
        ))}
      </div>
      <p class="drill-actions">
        <button type="button" disabled={!isOpen} onClick={takeHint}>
          {STRINGS[language][attempt.hints.length === 0 ? 'hint' : 'moreHint']}
        </button>
        <button type="button" disabled={!isOpen} onClick={check}>
          {strings.check}
        </button>
      </p>
      <p class="quiet why-cost">
        <InlineCode text={strings.whyCounts} />{' '}
        {attempt.explained.length > 0 && strings.whyTotal(attempt.explained.length)}
      </p>
      <p class="quiet" role="status">
        {message && strings[message]}
      </p>
    </>
  )
}

/** It is measured in the cluster as the drill began, so it arrives once that is built. */
function AlertDetail({ language }: { readonly language: Language }) {
  const strings = DRILL_STRINGS[language]
  const isOpen = useUiState(({ frame, crashed }) => frame !== undefined && crashed === undefined)
  const [detail, setDetail] = useState(strings.measuring)
  useEffect(() => {
    if (!isOpen) return
    void drillsQueries
      .alertDetail()
      .catch(() => undefined)
      .then((measured) => setDetail(measured?.[language] ?? strings.notMeasured))
  }, [isOpen])
  return (
    <div class="pager-detail" aria-live="polite">
      <InlineCode text={detail} />
    </div>
  )
}

/** The alert takes focus, so that screen readers announce it. */
function Incident(props: PanelProps) {
  const { view, running, language } = props
  const { outcome } = running.attempt
  const strings = DRILL_STRINGS[language]
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => heading.current?.focus(), [])
  return (
    <>
      <p class="lesson-line">{attemptTitle(running.attempt, language)}</p>
      <section class={outcome === 'solved' ? 'pager resolved' : 'pager'}>
        <h2 ref={heading} tabIndex={-1}>
          {outcome === 'solved' ? strings.resolved : strings.alert}
        </h2>
        <p>
          <InlineCode text={view.text.page} />
        </p>
        <AlertDetail language={language} />
      </section>
      <h3>{strings.briefing}</h3>
      <Briefing lines={view.text.briefing} language={language} />
      <details class="drill-rules">
        <summary>{strings.rules}</summary>
        <Bullets lines={view.text.rules} />
      </details>
      <section class="exercise">
        <Criteria {...props} />
        {!outcome && <Help {...props} />}
      </section>
    </>
  )
}

interface DrillRoomProps {
  readonly view: DrillView
  readonly opened: Attempt
  readonly language: Language
  readonly lessonTitles: Readonly<Record<string, string>>
  readonly leave: () => void
  readonly next: () => void
}

export function DrillRoom({ view, opened, language, lessonTitles, leave, next }: DrillRoomProps) {
  const strings = DRILL_STRINGS[language]
  const running = useAttempt(view, opened, language)
  const { outcome } = running.attempt
  const [origin] = useState({ preset: `drill:${view.code}`, seed: view.seed })
  return (
    <div class="exam-room drill-room lesson-page not-content">
      <header class="exam-bar">
        <button type="button" class="back" onClick={leave}>
          ← {strings.allDrills}
        </button>
        <button type="button" onClick={() => void share(view.code, strings)}>
          {strings.share}
        </button>
        {outcome ? (
          <button type="button" class="main" onClick={next}>
            {strings.next}
          </button>
        ) : (
          <ConfirmButton
            label={strings.giveUp}
            question={strings.giveUpConfirm}
            help={strings.giveUpHelp}
            no={strings.keepTrying}
            yes={strings.showPostMortem}
            onConfirm={running.giveUp}
          />
        )}
      </header>
      <div class="prose">
        <Incident view={view} running={running} language={language} />
        {outcome && <PostMortem {...{ view, outcome, language, lessonTitles }} />}
      </div>
      <Workspace
        kind="drill"
        name={workspaceName(view.code)}
        language={language}
        origin={origin}
        textTab={strings.alert}
        whyCost={running.whyCost}
      />
    </div>
  )
}
