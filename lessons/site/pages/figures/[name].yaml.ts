/** Publishes the file of each figure, for teachers to embed or to copy. */
import { readFileSync } from 'node:fs'
import { figureFiles, figureNameOf } from '../../features/figures/catalogue.ts'

export const getStaticPaths = (): readonly object[] =>
  figureFiles().map((file) => ({ params: { name: figureNameOf(file) }, props: { file } }))

export const GET = ({ props }: { readonly props: { readonly file: string } }): Response =>
  new Response(readFileSync(props.file, 'utf8'))
