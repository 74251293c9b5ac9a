/** The exam questions, which only exam pages load. */
import { exercisesFrom } from './exercise.ts'

export const QUESTIONS = exercisesFrom(
  import.meta.glob<string>(
    [
      '../../../exercises/{13-cka,14-ckad,15-cks}/*/exercise.yaml',
      '../../../exercises/{13-cka,14-ckad,15-cks}/*/scene/**',
    ],
    { query: '?raw', import: 'default', eager: true },
  ),
)
