/**
 * The LimitRange kind: minimum, maximum and default resources for the Pods, containers and PVCs of a namespace.
 *
 * Upstream: pkg/registry/core/limitrange, pkg/apis/core/v1/defaults.go
 */

import { composeDefaulters, type Defaulter, defaultEach, defaulter } from '../../../api/defaulting.ts'
import { defineKind } from '../../../api/kind.ts'
import { roundedAmounts } from '../../../api/quantity-strings.ts'
import type { LimitRange, LimitRangeItem } from '../../../api/types.generated.ts'
import { randomUid } from '../../../std/draw.ts'
import { validateLimitRange } from './validate.ts'

const rounded = defaulter<LimitRangeItem>(
  {},
  {
    max: roundedAmounts,
    min: roundedAmounts,
    default: roundedAmounts,
    defaultRequest: roundedAmounts,
    maxLimitRequestRatio: roundedAmounts,
  },
)

/** For containers, `default` falls back to `max`, and `defaultRequest` to `default` and then `min`. */
const defaultItem: Defaulter<LimitRangeItem> = (specified) => {
  if (specified.type !== 'Container') return specified
  const limits = { ...specified.max, ...specified.default }
  const requests = { ...specified.min, ...limits, ...specified.defaultRequest }
  return {
    ...specified,
    ...(Object.keys(limits).length > 0 && { default: limits }),
    ...(Object.keys(requests).length > 0 && { defaultRequest: requests }),
  }
}

export const limitRangeKind = defineKind<LimitRange>({
  resource: 'limitranges',
  defaults: defaulter<LimitRange>(
    {},
    { spec: defaulter({}, { limits: defaultEach(composeDefaulters(rounded, defaultItem)) }) },
  ),
  beginCreate: (object, { draw, now }) =>
    object.metadata.name
      ? object
      : { ...object, metadata: { ...object.metadata, name: randomUid(draw, 'limitranges', now) } },
  validate: validateLimitRange,
  validateUpdate: validateLimitRange,
  createsOnUpdate: true,
})
