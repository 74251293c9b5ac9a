/** The hints of the trials that the learner has opened, with a button or with `hint` in the terminal. */
import { useRef, useState } from 'preact/hooks'
import type { TrialId } from '#exercises/project/stages.ts'
import { TRIAL_TEXTS } from '#exercises/project/trial-texts.ts'
import type { Language } from '../../platform/language.ts'
import { useTerminalHelp } from '../../session/terminal-help.ts'
import { PROJECT_STRINGS } from './strings.ts'

type HintCounts = Readonly<Partial<Record<TrialId, number>>>

interface TrialHints {
  readonly opened: HintCounts
  readonly openHint: (trial: TrialId) => void
}

/** The terminal's hints are about `next`, which is undefined once every trial has passed. */
export function useTrialHints(next: TrialId | undefined, language: Language): TrialHints {
  const strings = PROJECT_STRINGS[language]
  const [opened, setOpened] = useState<HintCounts>({})
  // Two pasted `hint` lines are answered before the next render.
  const latest = useRef(opened)
  const openHint = (trial: TrialId) => {
    latest.current = { ...latest.current, [trial]: (latest.current[trial] ?? 0) + 1 }
    setOpened(latest.current)
  }
  useTerminalHelp({
    nextHint() {
      if (next === undefined) return strings.noHintNeeded
      const { title, hints } = TRIAL_TEXTS[next][language]
      const hint = hints[latest.current[next] ?? 0]
      if (hint === undefined) return strings.noHintLeft(title)
      openHint(next)
      return strings.hintFor(title, hint)
    },
  })
  return { opened, openHint }
}
