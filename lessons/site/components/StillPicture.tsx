/** A static cluster map, rendered from a real simulation at build time. It needs no JavaScript in the browser. */

import { WEB } from '../../../engine/cluster/presets/home-files.ts'
import { cluster } from '../../../engine/index.ts'
import { seconds } from '../../../engine/std/time.ts'
import { layoutOf } from '../page/map-layout.ts'
import type { Strings } from '../page/strings.ts'
import { withoutSystem } from '../page/use-ui-state.ts'
import { activityOf } from '../worker/activity.ts'
import { sceneOf } from '../worker/scene.ts'
import { MapSvg } from './ClusterMap.tsx'

function simulateRollout(): ReturnType<typeof sceneOf> & { readonly now: number } {
  const { run, advance, world } = cluster({ nodes: 3, files: { 'web.yaml': WEB } })
  run('kubectl apply -f web.yaml')
  advance(seconds(20))
  run('kubectl set image deployment/web nginx=nginx:1.28')
  advance(seconds(4))
  return { ...withoutSystem(sceneOf(world(), activityOf(world(), 0))), now: world().now }
}

/** Rendered at two sizes, because text that is scaled down with the image is unreadable. */
const SIZES = [
  { width: 620, height: 380, className: 'for-wide' },
  { width: 356, height: 400, className: 'for-narrow' },
] as const

export function StillPicture({ strings }: { readonly strings: Strings }) {
  const scene = simulateRollout()
  return (
    <div class="map still" inert>
      {SIZES.map(({ width, height, className }) => (
        <div key={className} class={className}>
          <MapSvg
            layout={layoutOf(scene, width, height)}
            scene={scene}
            now={scene.now}
            strings={strings}
            selected={undefined}
          />
        </div>
      ))}
    </div>
  )
}
