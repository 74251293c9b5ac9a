/** Publishes the recorded opening of each lesson's first figure. */

import { gzipSync } from 'node:zlib'
import { isInThisBuild } from '../../build/first-pages.ts'
import { openingStem } from '../../build/simulations/published-opening.ts'
import { recordedOpening } from '../../build/simulations/results.ts'
import { figureFileNamed } from '../../features/figures/catalogue.ts'
import { namesWithOpening } from '../../features/figures/opening/names.ts'

export const getStaticPaths = (): Promise<readonly object[]> =>
  Promise.all(
    namesWithOpening()
      .filter((figure) => isInThisBuild(figureFileNamed(figure)))
      .map(async (figure) => ({ params: { name: await openingStem(figure) }, props: { figure } })),
  )

export const GET = async ({ props }: { readonly props: { readonly figure: string } }): Promise<Response> =>
  new Response(gzipSync(await recordedOpening(props.figure)))
