/** The rules by which a claim is bound or reclaimed. Those that explain the present state are highlighted. */
import { ControllerBox } from '../ControllerBox.tsx'
import type { ViewProps } from '../picture.ts'
import type { Volumes } from './data.ts'
import { STRINGS } from './strings.ts'

export function VolumeRules({ data: { chains }, options: { focus }, language }: ViewProps<Volumes>) {
  if (focus !== 'binding' && focus !== 'reclaim') return null
  const strings = STRINGS[language]
  const phase = chains[0]?.claim?.phase
  const isRetained = chains.some(({ volume }) => volume?.reclaimPolicy === 'Retain')
  const rule = (name: keyof typeof strings.rules, applies: boolean) => ({
    ...strings.rules[name],
    applies,
    status: applies ? strings.applies : '',
  })
  const rules = {
    binding: [rule('bind', phase === 'Bound'), rule('wait', phase === 'Pending')],
    reclaim: [
      rule('protect', phase === 'Terminating'),
      rule('retain', !phase && isRetained),
      rule('delete', !phase && !isRetained),
    ],
  }
  return (
    <div class="control-loop volume-rules">
      <ControllerBox name={strings.controllers[focus]} rules={rules[focus]} />
    </div>
  )
}
