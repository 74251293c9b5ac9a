/** The trials of a stage, with their results, the solution and the download. */
import type { JSX } from 'preact'
import { fillMessage, REASONS } from '#exercises/project/messages.ts'
import { outcomeOf, type TrialFailure } from '#exercises/project/result.ts'
import {
  PROJECT_STAGES,
  type ShopFiles,
  type StageId,
  stageNumber,
  stagePageId,
  type TrialId,
  trialsUpTo,
} from '#exercises/project/stages.ts'
import { TRIAL_TEXTS } from '#exercises/project/trial-texts.ts'
import { downloadFolder } from '../../features/files/download.ts'
import { progressIn } from '../../features/progress/progress.ts'
import { ProgressMenu } from '../../features/progress-menu/ProgressMenu.tsx'
import { replaceShopFolder, useShopFolder } from '../../features/project/shop-folder.ts'
import { areSameFiles } from '../../features/project/stored-files.ts'
import { PROJECT_STRINGS, type ProjectStrings } from '../../features/project/strings.ts'
import { trialLists } from '../../features/project/trial-lists.ts'
import { useCurrentFiles } from '../../features/project/use-current-files.ts'
import { useTrialHints } from '../../features/project/use-trial-hints.ts'
import { type TrialsRun, useTrials } from '../../features/project/use-trials.ts'
import { type ListedTask, useTaskListing } from '../../features/tasks/listed-tasks.ts'
import type { Language } from '../../platform/language.ts'
import { InlineCode } from '../../ui/InlineCode.tsx'
import { STRINGS } from '../../ui/strings.ts'
import { TrialItem } from './TrialItem.tsx'

interface TrialsPanelProps {
  readonly stage: StageId
  readonly language: Language
  /** The reference files before and after the stage. */
  readonly reference: ShopFiles
  readonly solution: ShopFiles
}

function withNewLinesMarked(text: string, before = '') {
  const known = new Set(before.split('\n'))
  return text
    .trimEnd()
    .split('\n')
    .map((line, index) => (known.has(line) ? `${line}\n` : <mark key={index}>{`${line}\n`}</mark>))
}

function StageSolution({ stage, language, reference, solution }: TrialsPanelProps) {
  const strings = PROJECT_STRINGS[language]
  const changed = Object.entries(solution).filter(([name, text]) => reference[name] !== text)
  return (
    <details class="project-solution">
      <summary>{STRINGS[language].solution}</summary>
      <p class="project-help">{strings.solutionHelp}</p>
      {changed.map(([name, text]) => (
        <figure key={name}>
          <figcaption>
            <code>shop/{name}</code>
          </figcaption>
          <pre>{withNewLinesMarked(text, reference[name])}</pre>
        </figure>
      ))}
      <button type="button" onClick={() => replaceShopFolder(stage, solution)}>
        {strings.useSolution}
      </button>
      <p class="project-help">{strings.replaceHelp}</p>
    </details>
  )
}

function verdictOf(stage: StageId, run: TrialsRun | undefined, folder: ShopFiles, strings: ProjectStrings) {
  if (!run) return { tone: 'good', text: progressIn(stagePageId(stage)).done ? strings.passedBefore : '' }
  const count = trialsUpTo(stage).length
  if (run.state === 'running') return { tone: 'neutral', text: strings.running(run.results.length, count) }
  if (!areSameFiles(run.files, folder)) return { tone: 'neutral', text: strings.outdated }
  const isLast = stageNumber(stage) === PROJECT_STAGES.length
  if (run.state === 'passed') return { tone: 'good', text: isLast ? strings.finished : strings.passed }
  if (run.state === 'crashed') return { tone: 'bad', text: `${strings.crashed} ${run.error ?? ''}` }
  const failed = run.results.filter((result) => outcomeOf(result) === 'failed').length
  const skipped = run.results.filter((result) => outcomeOf(result) === 'skipped').length
  return { tone: 'bad', text: run.results.length < count ? strings.closed : strings.failed(failed, count, skipped) }
}

interface TrialsState {
  /** The first trial that has failed or has not run. */
  readonly next: TrialId | undefined
  readonly failure: TrialFailure | undefined
  readonly verdict: ReturnType<typeof verdictOf> | undefined
  readonly trials: JSX.Element
  readonly language: Language
}

/** What a phone shows above its terminal and its editor. */
function listingOf({ next, failure, verdict, trials, language }: TrialsState): ListedTask {
  const trial = next && TRIAL_TEXTS[next][language]
  const text = trial ? `${trial.title} ${trial.text}` : (verdict?.text ?? '')
  const reason = failure && fillMessage(REASONS[failure.reason][language], failure.values)
  return {
    task: { id: 'trials', text, hints: [], answered: false },
    state: undefined,
    feedback: trial && verdict?.tone === 'neutral' ? verdict.text : reason,
    strings: STRINGS[language],
    panel: {
      label: PROJECT_STRINGS[language].trials,
      content: <div class="exercise project-trials tasks">{trials}</div>,
    },
  }
}

function Trials({ stage, language, warning, withFiles }: TrialsPanelProps & ReturnType<typeof useCurrentFiles>) {
  const strings = PROJECT_STRINGS[language]
  const folder = useShopFolder()
  const { run, start, stop } = useTrials(stage)
  const isRunning = run?.state === 'running'
  const verdict = folder && verdictOf(stage, run, folder, strings)
  const { shown, earlier } = trialLists(stage, run?.results ?? [])
  const resultOf = (trial: TrialId) => run?.results.find((result) => result.trial === trial)
  const failed = [...shown, ...earlier].filter((trial) => resultOf(trial)?.failure)
  const isOutdated = run !== undefined && folder !== undefined && !areSameFiles(run.files, folder)
  const next = failed[0] ?? shown.find((trial) => !resultOf(trial))
  const { opened, openHint } = useTrialHints(next, language)
  const listOf = (ids: readonly TrialId[]) => (
    <ol class={isOutdated ? 'tasks outdated' : 'tasks'}>
      {ids.map((trial) => (
        <TrialItem
          key={trial}
          trial={trial}
          result={resultOf(trial)}
          language={language}
          isOutdated={isOutdated}
          opened={opened[trial] ?? 0}
          openHint={() => openHint(trial)}
        />
      ))}
    </ol>
  )
  const trials = (
    <>
      <p class="start-exercise">
        <button type="button" disabled={!folder} onClick={() => (isRunning ? stop() : withFiles(start))}>
          {isRunning ? strings.stop : strings.run}
        </button>
        <span>
          <InlineCode text={strings.runHelp} />
        </span>
      </p>
      {warning && (
        <p class="trial-reason" role="alert">
          <InlineCode text={warning} />
        </p>
      )}
      <p class="verdict" data-tone={verdict?.tone} role="status">
        {verdict?.text}
      </p>
      {listOf(shown)}
      {earlier.length > 0 && (
        <details>
          <summary>{strings.earlier(earlier.length)}</summary>
          {listOf(earlier)}
        </details>
      )}
    </>
  )
  useTaskListing(listingOf({ next, failure: next && resultOf(next)?.failure, verdict, trials, language }))
  return trials
}

export function TrialsPanel(props: TrialsPanelProps) {
  const { stage, language } = props
  const strings = PROJECT_STRINGS[language]
  const folder = useShopFolder()
  const { warning, withFiles } = useCurrentFiles(strings)
  return (
    <section class="exercise project-trials not-content" aria-label={strings.trials}>
      <header>
        <h3>{strings.stage(stageNumber(stage))}</h3>
        <ProgressMenu strings={STRINGS[language]} />
      </header>
      <Trials {...props} warning={warning} withFiles={withFiles} />
      <StageSolution {...props} />
      <p class="project-row">
        <button type="button" disabled={!folder} onClick={() => withFiles((files) => downloadFolder('shop', files))}>
          {strings.download}
        </button>
      </p>
    </section>
  )
}
