/**
 * The last screen of a promise, which is a Check whose manifests the learner repairs. It appears once the repair has passed. It first
 * replays the faults that broke the original manifests, such as a deleted Pod, on the repaired ones. The code calls that run the
 * rematch. The learner may then cause other faults.
 */
import type { ComponentChildren, JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { PlannedFault } from '#engine/check/model/runs/run-plan.ts'
import { unique } from '#engine/std/lists.ts'
import { prose } from '#shared/markup.ts'
import { Card } from '#shared/player/card.ts'
import { useAnswer } from '../player/connection.ts'
import { Waiting } from '../player/parts.tsx'
import type { Rematch } from '../player/repair-runs.ts'
import type { Bound } from '../search/state.ts'
import { Attack } from './Attack.tsx'
import { textPanes } from './panes.tsx'
import type { Setting } from './setting.ts'
import { PROMISE_STRINGS } from './strings.ts'

interface KeptProps {
  /** The promise, with the learner's repaired manifests in place of the original ones. */
  readonly setting: Setting
  /** Absent if nothing has been repaired. */
  readonly askRematch?: () => Promise<Rematch | undefined>
  /** How many runs the search has tried on the repair. */
  readonly bound: Bound
  readonly editAction?: ComponentChildren
}

const NO_FAULTS: readonly PlannedFault[] = []

export function Kept({ setting, askRematch, bound, editAction }: KeptProps): JSX.Element {
  const { language, budget, panes = [] } = setting
  const strings = PROMISE_STRINGS[language]
  const answer = useAnswer(async () => askRematch?.(), [])
  const actions = [editAction ?? setting.sideAction, setting.finalAction]
  const [own, setFaults] = useState<readonly PlannedFault[]>()
  const rematch = own ? undefined : answer.value
  const faults = own ?? rematch?.faults ?? NO_FAULTS
  const verdict = { look: 'holds', text: strings.kept } as const
  const scope = strings.scope(bound.count, budget)
  if (answer.isPending)
    return (
      <Card {...setting} {...{ verdict, actions }} lead={scope}>
        <Waiting answer={answer} language={language} />
      </Card>
    )
  const kinds = budget.kinds.map(({ kind, description }) => `${strings.verbs[kind]} · ${description[language]}`)
  const skipped = bound.type === 'tried-cases' ? strings.skipped : undefined
  const tried = textPanes(strings.tried, scope, strings.cases, ...kinds, skipped)
  const redirections = (rematch?.redirections ?? []).map(({ former, target }) => strings.redirected(former, target))
  const lead = rematch ? prose([strings.rematch(bound.count), ...unique(redirections)].join(' ')) : scope
  return (
    <Attack
      setting={{ ...setting, panes: [...tried, ...panes] }}
      heading={rematch || faults.length === 0 ? { verdict, lead } : undefined}
      before={rematch?.before}
      isRedirected={redirections.length > 0}
      {...{ faults, setFaults, actions }}
    />
  )
}
