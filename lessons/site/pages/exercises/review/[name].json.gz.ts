/** Publishes each review task where the web worker looks for the scene of its exercise. */
import { gzipSync } from 'node:zlib'
import { REVIEW_TASKS } from '../../../screens/practice/build-catalogue.ts'

export const getStaticPaths = (): readonly object[] =>
  REVIEW_TASKS.map((task) => ({ params: { name: task.exercise.id.split('/')[1] }, props: { task } }))

export const GET = ({ props }: { readonly props: { readonly task: object } }): Response =>
  new Response(gzipSync(JSON.stringify(props.task)))
