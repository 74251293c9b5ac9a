/** The profiles of a scheduler: those of its KubeSchedulerConfiguration, or the default one. */

import { lazy } from '../std/cache.ts'
import type { Configuration } from './configuration.ts'
import { profilesOf as configuredProfilesOf } from './configured/profiles.ts'
import { buildProfile, DEFAULT_PLUGINS, DEFAULT_SCHEDULER, POST_FILTERS, type Profiles } from './profile.ts'

const defaultProfiles = lazy((): Profiles => {
  const plugins = DEFAULT_PLUGINS.flatMap(({ make, weight = 1 }) => (make ? { plugin: make({}), weight } : []))
  const enabled = { multiPoint: plugins, filtering: plugins, scoring: plugins, postFilters: POST_FILTERS }
  return new Map([[DEFAULT_SCHEDULER, buildProfile(DEFAULT_SCHEDULER, 0, enabled)]])
})

/** The profiles by `spec.schedulerName`. */
export const profilesOf = (configuration: Configuration | undefined): Profiles =>
  configuration ? configuredProfilesOf(configuration) : defaultProfiles()
