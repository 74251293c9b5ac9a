/**
 * Assumes a start-up time for servers whose real one is unknown, so that the fix of a scenario is also tested with a slow start. A
 * stand-in, the generic program for an image without a model, otherwise starts at once. That would let a fix pass
 * without the readiness probe that it needs.
 */

import type { AssumedProgram, ImageRule } from '../../../images/registry/image-settings.ts'
import { formatDuration } from '../../../std/duration.ts'
import { unique } from '../../../std/lists.ts'
import { classifyImage, type ImageClass } from '../../load/prepare/image-class.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { ORDINARY_PROGRAM } from '../../model/runs/ordinary-program.ts'
import { isServed } from '../remedies/related-objects.ts'
import { appContainersOf, type Target, titleOfTarget } from '../remedies/remedy.ts'

const STARTUP = formatDuration(ORDINARY_PROGRAM.startup)

export interface SlowStart {
  readonly program: AssumedProgram
  readonly image: string
  readonly assumption: Assumption
}

/** Whether a stand-in runs the image, and the user has given neither the time nor the program itself. */
const startsAtOnce = (known: ImageClass): boolean =>
  known.type === 'described' ? known.rule.startup === undefined && !known.rule.defined : known.type === 'stand-in'

/** One for each container that gets requests, and has neither a probe that delays them nor a known start-up time. */
export function slowStartsOf(target: Target, rules: readonly ImageRule[]): readonly SlowStart[] {
  const { workload } = target
  return appContainersOf(target).flatMap(({ container, path }): readonly SlowStart[] => {
    const { name, image, readinessProbe, startupProbe } = container
    if (!image || !isServed(target, container) || readinessProbe || startupProbe) return []
    if (!startsAtOnce(classifyImage(image, { unknownImages: 'stand-in', rules }, container))) return []
    return [
      {
        program: { workload: titleOfTarget(target), container: name, startup: ORDINARY_PROGRAM.startup },
        image,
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

const imagesOf = (starts: readonly SlowStart[]): string => unique(starts.map(({ image }) => image)).join(', ')

const ADVICE = 'Give the real time with images[].startup in kubefold.yaml.'

export const slowStartCaveat = (starts: readonly SlowStart[]): string =>
  `It also passes with an assumed start-up time of ${STARTUP} for ${imagesOf(starts)}. ${ADVICE}`

/** @param outcome What happened with the assumed time, as a clause. */
export const instantStartCaveat = (starts: readonly SlowStart[], outcome: string): string =>
  `This passes only if ${imagesOf(starts)} starts at once. With a start-up time of ${STARTUP}, ${outcome}. ${ADVICE}`
