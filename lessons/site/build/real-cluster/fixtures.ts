import { loadScene } from '#exercises/versions/sources.ts'
import type { Procedure } from './procedures.ts'

export const lessonWith = (commands: readonly string[], world: object = {}): Procedure => ({
  name: 'lesson:sample',
  ...loadScene('sample', {
    'exercise.yaml': JSON.stringify({ id: 'sample', world: { nodes: 1, ...world }, scene: {}, tasks: {} }),
  }),
  steps: commands.map((command) => ({ lines: [`$ ${command}`] })),
})
