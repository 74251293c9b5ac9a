/** What follows the tasks of a solved exercise. Its code is loaded only then. */
import type { JSX } from 'preact'
import { useLazyModule } from '../../platform/use-lazy-module.ts'
import type { SolvedCardProps } from './SolvedCard.tsx'

export function LazySolvedCard(props: SolvedCardProps): JSX.Element | null {
  const module = useLazyModule(() => import('./SolvedCard.tsx'))
  return typeof module === 'object' ? <module.SolvedCard {...props} /> : null
}
