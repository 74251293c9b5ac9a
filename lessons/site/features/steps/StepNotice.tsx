/** The notice that leads a reader back to the essay after a slip in the terminal, and says when catching up has started a new cluster. */
import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import type { Language } from '../../platform/language.ts'
import { onHelpUsed } from '../../session/help.ts'
import { lastSession } from '../../session/recording.ts'
import { printNote } from '../../session/terminals.ts'
import { useUiState } from '../../session/use-ui-state.ts'
import { STRINGS } from '../../ui/strings.ts'
import { AdviceView } from './AdviceView.tsx'
import { adviceFor, causeOf } from './advice.ts'
import { followSteps } from './follow.ts'
import { changeGuide, currentGuide, useGuide } from './guide.ts'
import { OWN_VERSIONS, type Slip } from './model.ts'
import { PAGE_STEPS } from './page-steps.ts'
import { showLiveOutputs } from './StepOutput.tsx'
import { STEP_STRINGS } from './strings.ts'

interface Props {
  readonly language: Language
}

/** These may be what the reader wanted. */
const HARMLESS: readonly Slip['type'][] = ['alreadyDone', 'ahead', 'passed', 'variant']

function CaughtUp({ language }: Props): JSX.Element | null {
  const strings = STEP_STRINGS[language]
  const [isDismissed, setDismissed] = useState(false)
  const fact = lastSession()?.actions.at(-1)?.fact
  const hasOwnVersions = fact?.type === 'files/imported' && fact.files.some(({ path }) => path.startsWith(OWN_VERSIONS))
  const text = strings.caughtUp + (hasOwnVersions ? strings.ownVersions : '')
  const dismiss = [STRINGS[language].dismiss, () => setDismissed(true)] as const
  return isDismissed ? null : <AdviceView text={text} actions={[dismiss]} />
}

function SlipNotice({ language }: Props): JSX.Element | null {
  const strings = STEP_STRINGS[language]
  const { progress, dismissed, hasUndoneRepeat } = useGuide()
  const isInWhyPanel = useUiState(({ whyQuestion }) => whyQuestion !== undefined)
  const hasFileOffer = useUiState(({ fileOffer }) => fileOffer !== undefined)
  const dismiss = () => changeGuide({ dismissed: progress?.slipAction, hasUndoneRepeat: false })
  if (hasUndoneRepeat) return <AdviceView text={strings.hasUndone} actions={[[STRINGS[language].dismiss, dismiss]]} />
  if (!progress?.slip || progress.slipAction === dismissed || isInWhyPanel) return null
  const { slip } = progress
  // The essay says it below the command whose button was pressed.
  if (Object.values(progress.outputs).some((output) => output?.slip && output.action === progress.slipAction))
    return null
  // FileOfferNotice offers to save the file.
  const lacksFile =
    slip.type === 'alreadyDone' || (slip.type === 'skipped' && PAGE_STEPS[slip.missing]!.type === 'file')
  if (hasFileOffer && lacksFile) return null
  const { text, actions } = adviceFor(slip, progress, strings)
  const label = slip.type === 'repeated' ? strings.keep : STRINGS[language].dismiss
  return <AdviceView text={text} actions={[...actions, [label, dismiss]]} isWarning={!HARMLESS.includes(slip.type)} />
}

export function StepNotice({ language }: Props): JSX.Element {
  const strings = STEP_STRINGS[language]
  const phase = useUiState(({ frame }) => frame?.catchUp)
  // After a failed download, the session goes on in a new worker.
  const isOpening = useUiState(({ opening }) => opening)
  useEffect(() => (isOpening ? undefined : followSteps(strings)), [isOpening])
  useEffect(() => showLiveOutputs(strings), [])
  useEffect(
    () =>
      onHelpUsed((command, terminal) => {
        const cause = command === 'why' && causeOf(currentGuide().progress, true, strings)
        if (cause) printNote(terminal, cause.text)
      }),
    [],
  )
  return (
    <div aria-live="polite">
      {phase === 'ended' && <CaughtUp language={language} />}
      {!phase && <SlipNotice language={language} />}
    </div>
  )
}
