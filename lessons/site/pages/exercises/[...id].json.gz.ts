/**
 * Publishes one JSON file for each version of each scene, so that a page downloads only the one that it runs.
 * The files are compressed, which keeps the package small.
 */
import { gzipSync } from 'node:zlib'
import { sceneFiles } from '../../build/exercise-texts.ts'

export const getStaticPaths = (): readonly object[] =>
  sceneFiles().map(([id, content]) => ({ params: { id }, props: { content } }))

export const GET = ({ props }: { readonly props: { readonly content: object } }): Response =>
  new Response(gzipSync(JSON.stringify(props.content)))
