/** Publishes the example files that the manual links to. */
import { readFileSync } from 'node:fs'
import { posix } from 'node:path'
import type { APIRoute, GetStaticPaths } from 'astro'
import { EXAMPLES } from '../../../build/manual/files.ts'

export const getStaticPaths: GetStaticPaths = () =>
  EXAMPLES.map((file) => ({ params: { path: posix.relative('docs/examples', file) }, props: { file } }))

export const GET: APIRoute = ({ props }) => new Response(readFileSync(props.file, 'utf8'))
