/** `podman` and `docker` on the user's workstation. Every node can pull the images that they push. */

import type { Shelf } from '../../node/podman/podman.ts'
import { podman } from '../../node/podman/podman.ts'
import type { Command } from '../../shell/command.ts'
import { setSorted, sortedEntries, sortedValues } from '../../std/sorted.ts'
import type { World } from '../world.ts'

interface Desk {
  world: World
}

const shelfOf = ({ ownImages = [], machines }: World): Shelf => ({
  images: ownImages,
  pushed: sortedValues(machines)[0]?.mirror ?? [],
})

function withShelf(world: World, { images, pushed }: Shelf): World {
  const kept = { ...world, ownImages: images }
  if (pushed === shelfOf(world).pushed) return kept
  const machines = sortedEntries(world.machines).reduce(
    (all, [name, machine]) => setSorted(all, name, { ...machine, mirror: pushed }),
    world.machines,
  )
  return { ...kept, machines }
}

export function podmanCommand(desk: Desk): Command {
  const keep = (shelf: Shelf) => {
    desk.world = withShelf(desk.world, shelf)
  }
  return {
    about: 'Build images and push them to a registry: podman build -t NAME .',
    run: (state, input, host) => podman(state as never, input, host, shelfOf(desk.world), keep),
  }
}
