/** Turns the values of a reader's condition into a track. A value that is neither true nor false is shown, and not judged. */
import type { PropertyState, PropertyTrack } from '#engine/check/model/runs/recorded-run.ts'

interface FrameValue {
  readonly text: string
  readonly number?: number | undefined
  readonly holds?: boolean | undefined
}

const stateOf = ({ text, number, holds }: FrameValue): PropertyState => ({
  type: holds === undefined ? 'idle' : holds ? 'holds' : 'broken',
  values: [{ label: { en: 'value', 'zh-cn': '值' }, text, ...(number !== undefined && { number }) }],
})

export function conditionTrack(says: string, values: readonly FrameValue[]): PropertyTrack {
  const title = `\`${says}\``
  const isBroken = values.some(({ holds }) => holds === false)
  return {
    title: { en: title, 'zh-cn': title },
    says,
    isWatch: true,
    verdict: isBroken ? 'broken' : values.every(({ holds }) => holds) ? 'held' : 'undecided',
    changes: values.flatMap((value, frame) =>
      value.text === values[frame - 1]?.text ? [] : { frame, state: stateOf(value) },
    ),
  }
}
