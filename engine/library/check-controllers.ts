/** The controllers that a Check can name: those that come with kubefold, and those that the user has passed. */

import { DEFAULT_CONFIG } from '../check/model/applications/config.ts'
import type { CheckControllers, Environment } from '../check/model/applications/environment.ts'
import { fail } from './arguments.ts'
import { defineController } from './controller/define.ts'
import { withControllers } from './controller/install.ts'
import type { ControllerDefinition } from './controller/types.ts'
import { descheduler } from './descheduler/descheduler.ts'

/** A user's controller replaces a bundled one of the same name. */
export function checkControllers(own: readonly ControllerDefinition[] = []): CheckControllers {
  const ownNames = own.map((one) => defineController(one).name)
  const repeated = ownNames.find((name, index) => ownNames.indexOf(name) !== index)
  if (repeated) fail(`check: two controllers have the name "${repeated}". Rename one.`)
  const bundled = [descheduler].filter(({ name }) => !ownNames.includes(name))
  const all = new Map([...bundled, ...own].map((one) => [one.name, one]))
  return {
    names: [...all.keys()],
    bundled: bundled.map(({ name }) => name),
    start: (world, names) =>
      withControllers(
        'check',
        world,
        names.map((name) => all.get(name)!),
      ),
  }
}

/** For a Check that runs without a Config, as on the pages of the course. */
export const bundledEnvironment = (): Environment => ({
  config: DEFAULT_CONFIG,
  existing: [],
  controllers: checkControllers(),
})
