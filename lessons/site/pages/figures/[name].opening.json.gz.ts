/** Publishes the recorded opening of each lesson's first figure. */

import { gzipSync } from 'node:zlib'
import { type PublishedOpening, publishedOpening } from '../../build/simulations/published-opening.ts'
import { namesWithOpening } from '../../features/figures/opening/names.ts'

export const getStaticPaths = (): readonly object[] =>
  namesWithOpening()
    .map((name) => publishedOpening(name))
    .map((opening) => ({ params: { name: opening.stem }, props: opening }))

export const GET = ({ props }: { readonly props: PublishedOpening }): Response => new Response(gzipSync(props.json))
