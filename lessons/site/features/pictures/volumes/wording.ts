/** How both drawings of volumes colour a phase and shorten a name. */
import type { Tone } from '../ObjectCard.tsx'

const TONES: Readonly<Record<string, Tone>> = {
  Bound: 'good',
  Available: 'neutral',
  Lost: 'bad',
  Failed: 'bad',
}

export const toneOf = (state: string): Tone => TONES[state] ?? 'warning'

/** Shortens the UID in the name of a dynamically provisioned volume, or in its path. */
export const shortened = (text: string): string => text.replace(/(pvc-[0-9a-f]{8})-[0-9a-f-]{27}/, '$1…')
