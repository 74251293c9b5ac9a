/** Reports an assumption for each setting of an applied object that the simulation does not act on. */
import { NOT_MOUNTED, settingName, unmodelledSettings } from '../../../kinds/unmodelled-settings.ts'
import type { JsonObject } from '../../../std/json-value.ts'
import type { AppliedManifest } from '../../model/objects/applied-manifest.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { titleOf } from '../../model/objects/identity.ts'

/** external-components.ts has its own assumptions for volume sources and security profiles. */
const REPORTED_ELSEWHERE = /\.volumes\[\d+\]\.\w+$|Profile$/

/** Removes what differs between workloads, so that the report lists them under one message. */
const shortName = (name: string): string =>
  name.replace(/^.*template\.|\[\d+\]/g, '').replace(/^spec\.(?:containers|initContainers)\./, '')

export const unmodelledAssumptions = (applied: readonly AppliedManifest[]): readonly Assumption[] =>
  applied.flatMap(({ manifest, object }) => {
    const byMessage = new Map<string, Assumption>()
    for (const setting of unmodelledSettings(object as unknown as JsonObject)) {
      const name = settingName(setting)
      const effect = setting.effect === NOT_MOUNTED ? 'the volume was assumed to mount, and is empty' : setting.effect
      const message = `kubefold does not model ${shortName(name)}: ${effect}.`
      if (REPORTED_ELSEWHERE.test(name) || byMessage.has(message)) continue
      const place = manifest.placeOf(setting.path.map(String))
      byMessage.set(message, { topic: 'behavior', subject: titleOf(manifest), message, place })
    }
    return [...byMessage.values()]
  })
