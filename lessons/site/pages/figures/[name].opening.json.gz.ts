/** Publishes the recorded opening of each lesson's first figure. */

import { gzipSync } from 'node:zlib'
import { openingStem } from '../../build/simulations/published-opening.ts'
import { recordedOpening } from '../../build/simulations/results.ts'
import { namesWithOpening } from '../../features/figures/opening/names.ts'

export const getStaticPaths = (): Promise<readonly object[]> =>
  Promise.all(
    namesWithOpening().map(async (figure) => ({ params: { name: await openingStem(figure) }, props: { figure } })),
  )

export const GET = async ({ props }: { readonly props: { readonly figure: string } }): Promise<Response> =>
  new Response(gzipSync(await recordedOpening(props.figure)))
