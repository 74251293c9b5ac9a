/** Runs the commands that the home page shows, and visits the shop after them. It runs when the site is built. */
import '#engine/parts/index.ts'
import { run } from '#engine/cluster/run.ts'
import type { World } from '#engine/cluster/world.ts'
import { seconds } from '#engine/std/time.ts'
import { projectWorld, withShopFiles } from '#exercises/project/cluster.ts'
import { kubectl, waitForShop } from '#exercises/project/trials/shop.ts'
import { type ShopVisit, visitShop } from '#exercises/project/visit.ts'

export interface ShowcaseScene {
  readonly transcript: readonly { readonly command: string; readonly output: string }[]
  readonly visit: ShopVisit
}

/** The shop opens, and then loses its database. */
const SCENES = [
  ['apply -f shop/', 'get pods'],
  ['scale deployment db --replicas=0', 'get deployments'],
]

export function runShowcase(manifest: string): readonly ShowcaseScene[] {
  let world: World = withShopFiles(projectWorld(), { 'shop.yaml': manifest })
  return SCENES.map((lines) => {
    const transcript = lines.map((line) => {
      const { world: after, code, out, err } = kubectl(world, ...line.split(' '))
      if (code !== 0) throw new Error(`The home page's command "kubectl ${line}" failed: ${err}`)
      world = waitForShop(run(after, after.now + seconds(10)))
      return { command: `kubectl ${line}`, output: out }
    })
    return { transcript, visit: visitShop(world) }
  })
}
