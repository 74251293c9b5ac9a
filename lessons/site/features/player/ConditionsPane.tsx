/**
 * The reader's own conditions, each of which is a further track.
 *
 * One may also be a value, such as `pods.ready().size()`. They do not change the verdict.
 */
import type { JSX } from 'preact'
import { useRef, useState } from 'preact/hooks'
import type { PropertyTrack } from '#engine/check/model/runs/recorded-run.ts'
import { ConditionInput } from '../conditions/ConditionInput.tsx'
import type { ConditionError } from '../conditions/errors.ts'
import { useAnswer } from './connection.ts'
import { MAX_CONDITION_LENGTH, MAX_CONDITIONS } from './link.ts'
import type { PaneProps } from './parts.tsx'
import { LIVE_STRINGS } from './strings.ts'

interface ConditionsProps extends PaneProps {
  readonly conditions: readonly string[]
  /** By condition. */
  readonly results: ReadonlyMap<string, PropertyTrack | ConditionError>
  readonly setConditions: (conditions: readonly string[]) => void
}

const EXAMPLES = ['pods.ready().size()', 'nodes.ready().size()', 'ready'] as const

function valueAt(result: PropertyTrack | ConditionError | undefined, frame: number): string | undefined {
  if (!result) return '…'
  return 'message' in result
    ? result.message
    : result.changes.findLast((change) => change.frame <= frame)?.state.values[0]?.text
}

export function ConditionsPane({
  ask,
  frame,
  language,
  conditions,
  results,
  setConditions,
}: ConditionsProps): JSX.Element {
  const strings = LIVE_STRINGS[language]
  const [text, setText] = useState('')
  const [refused, refuse] = useState<ConditionError & { readonly text: string }>()
  const latest = useRef(conditions)
  latest.current = conditions
  const names = useAnswer(() => ask('names', frame), [ask]).value
  const evaluate = async (condition: string): Promise<PropertyTrack | ConditionError> => {
    if (conditions.length >= MAX_CONDITIONS) return { message: strings.tooManyConditions }
    if (condition.length > MAX_CONDITION_LENGTH) return { message: strings.conditionTooLong }
    return ask('condition', condition, language).catch(({ message }: Error) => ({ message }))
  }
  const add = async (condition: string): Promise<void> => {
    if (condition.trim() === '') return
    const result = await evaluate(condition)
    if ('message' in result) return refuse({ ...result, text: condition })
    setConditions([...new Set([...latest.current, condition.trim()])].slice(0, MAX_CONDITIONS))
    setText((current) => (current === condition ? '' : current))
  }
  return (
    <div class="live-conditions">
      <p class="live-note">{strings.conditionsHelp}</p>
      <div class="live-entry">
        <ConditionInput
          value={text}
          onChange={setText}
          onSubmit={add}
          language={language}
          names={names}
          error={refused?.text === text ? refused : undefined}
        />
        <button type="button" onClick={() => add(text)}>
          {strings.addCondition}
        </button>
      </div>
      {conditions.map((condition) => (
        <div key={condition} class="live-row">
          <code>{condition}</code>
          <span aria-hidden="true">→</span>
          <output>{valueAt(results.get(condition), frame)}</output>
          <button
            type="button"
            class="live-close"
            aria-label={`${strings.remove} ${condition}`}
            onClick={() => setConditions(conditions.filter((other) => other !== condition))}
          >
            ×
          </button>
        </div>
      ))}
      {conditions.length === 0 && (
        <div class="live-row">
          {EXAMPLES.map((example) => (
            <button key={example} type="button" class="live-chip" onClick={() => add(example)}>
              {example}
            </button>
          ))}
        </div>
      )}
    </div>
  )
}
