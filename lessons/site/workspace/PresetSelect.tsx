/** The playground's choice of a cluster. */
import { useEffect, useState } from 'preact/hooks'
import { useUiState } from '../session/use-ui-state.ts'
import { startOver } from '../session/workspace-session.ts'
import type { Strings } from '../ui/strings.ts'

const PRESETS = [
  ['laptop', 'laptop'],
  ['one-node', 'oneNode'],
  ['two-nodes', 'twoNodes'],
  ['three-nodes', 'threeNodes'],
  ['six-nodes', 'sixNodes'],
  ['three-runtimes', 'threeRuntimes'],
  ['control-plane', 'oneControlPlane'],
  ['three-control-planes', 'threeControlPlanes'],
] as const

export function PresetSelect({ strings, preset }: { readonly strings: Strings; readonly preset: string }) {
  const [selected, setSelected] = useState(preset)
  const running = useUiState((state) => state.preset)
  useEffect(() => {
    if (PRESETS.some(([name]) => name === running)) setSelected(running!)
  }, [running])
  return (
    <label class="preset">
      <span>{strings.preset}</span>
      <select
        value={selected}
        onChange={({ currentTarget: { value } }) => {
          setSelected(value)
          startOver({ preset: value, seed: 1, hasNotes: true })
        }}
      >
        {PRESETS.map(([name, labelKey]) => (
          <option key={name} value={name}>
            {strings[labelKey]}
          </option>
        ))}
      </select>
    </label>
  )
}
