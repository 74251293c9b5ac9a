/** One JSON file for each exercise, so that a page downloads only the exercise that it runs. */
import { exercisesFrom, type LoadedExercise } from '../../worker/exercise.ts'

const FILES = import.meta.glob<string>(
  ['../../../../exercises/*/*/exercise.yaml', '../../../../exercises/*/*/scene/**'],
  {
    query: '?raw',
    import: 'default',
    eager: true,
  },
)

export const getStaticPaths = (): readonly object[] =>
  [...exercisesFrom(FILES)].map(([id, loaded]) => ({ params: { id }, props: { loaded } }))

export const GET = ({ props }: { readonly props: { readonly loaded: LoadedExercise } }): Response =>
  Response.json(props.loaded)
