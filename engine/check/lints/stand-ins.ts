/** Tells whether a container's simulated behaviour is a guess, from which no lint may conclude anything. */
import type { Container, Pod } from '../../api/types.generated.ts'
import type { World } from '../../cluster/world.ts'
import { standInOf } from '../../machine/images/catalogue.ts'
import type { ImageSettings, StandIn } from '../../machine/runtime/image-settings.ts'
import { getSorted } from '../../std/sorted.ts'

const NO_RULES: ImageSettings = { unknownImages: 'stand-in', rules: [] }

const standInIn = (world: World, pod: Pod, container: Container): StandIn | undefined =>
  standInOf(getSorted(world.machines, pod.spec.nodeName ?? '')?.imageSettings ?? NO_RULES, pod, container)

export const isStandIn = (world: World, pod: Pod, container: Container): boolean =>
  standInIn(world, pod, container) !== undefined

/** The ports of a stand-in are known only if an image rule lists them. */
export const hasGuessedPorts = (world: World, pod: Pod): boolean =>
  [...pod.spec.containers, ...(pod.spec.initContainers ?? []).filter(({ restartPolicy }) => restartPolicy)].some(
    (container) => {
      const standIn = standInIn(world, pod, container)
      return standIn !== undefined && !standIn.rule?.listens
    },
  )
