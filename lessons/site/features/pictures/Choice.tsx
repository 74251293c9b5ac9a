import type { Subject } from './picture.ts'

interface ChoiceProps {
  readonly label: string
  readonly value: string
  readonly choices: readonly (Subject | string)[]
  readonly onChange: (value: string) => void
}

/** A labelled drop-down list for a picture's controls. */
export const Choice = ({ label, value, choices, onChange }: ChoiceProps) => (
  <label>
    <span>{label}</span>
    <select value={value} onChange={({ currentTarget }) => onChange(currentTarget.value)}>
      {choices
        .map((choice) => (typeof choice === 'string' ? { value: choice, label: choice } : choice))
        .map((choice) => (
          <option key={choice.value} value={choice.value}>
            {choice.label}
          </option>
        ))}
    </select>
  </label>
)
