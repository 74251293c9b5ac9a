/**
 * Assumes a start-up time for servers whose real one is unknown, so that the fix of a scenario is also tested with a slow start. A
 * stand-in, the generic program for an image without a model, otherwise starts at once. That would let a fix pass
 * without the readiness probe that it needs.
 */

import type { ImageRule } from '../../../images/registry/image-settings.ts'
import { formatDuration } from '../../../std/duration.ts'
import { unique } from '../../../std/lists.ts'
import { classifyImage } from '../../load/prepare/image-class.ts'
import type { Assumption } from '../../model/assumption.ts'
import { ORDINARY_PROGRAM } from '../../model/ordinary-program.ts'
import { isServed } from '../remedies/related-objects.ts'
import { appContainersOf, type Target, titleOfTarget } from '../remedies/remedy.ts'

const STARTUP = formatDuration(ORDINARY_PROGRAM.startup)

export interface SlowStart {
  readonly workload: string
  readonly container: string
  readonly rule: ImageRule
  readonly assumption: Assumption
}

/** The user has given the time, or the program itself. */
const hasKnownStartup = ({ startup, defined }: ImageRule): boolean => startup !== undefined || Boolean(defined)

/** One for each container that gets requests, and has neither a probe that delays them nor a known start-up time. */
export function slowStartsOf(target: Target, rules: readonly ImageRule[]): readonly SlowStart[] {
  const { workload } = target
  return appContainersOf(target).flatMap(({ container, path }): readonly SlowStart[] => {
    const { name, image, readinessProbe, startupProbe } = container
    if (!image || !isServed(target, container) || readinessProbe || startupProbe) return []
    const known = classifyImage(image, { unknownImages: 'stand-in', rules }, container)
    const own = known.type === 'described' ? known.rule : undefined
    const startsAtOnce = own ? !hasKnownStartup(own) : known.type === 'stand-in'
    if (!startsAtOnce) return []
    return [
      {
        workload: titleOfTarget(target),
        container: name,
        rule: { ...own, match: image, container: name, startup: ORDINARY_PROGRAM.startup },
        assumption: {
          topic: 'images',
          subject: image,
          message: `was also simulated with a start-up time of ${STARTUP}`,
          place: workload.manifest.placeOf([...path.map(String), 'image']),
        },
      },
    ]
  })
}

const imagesOf = (starts: readonly SlowStart[]): string => unique(starts.map(({ rule }) => rule.match)).join(', ')

const ADVICE = 'Give the real time with images[].startup in kubefold.yaml.'

export const slowStartCaveat = (starts: readonly SlowStart[]): string =>
  `It also passes with an assumed start-up time of ${STARTUP} for ${imagesOf(starts)}. ${ADVICE}`

/** @param outcome What happened with the assumed time, as a clause. */
export const instantStartCaveat = (starts: readonly SlowStart[], outcome: string): string =>
  `This passes only if ${imagesOf(starts)} starts at once. With a start-up time of ${STARTUP}, ${outcome}. ${ADVICE}`
