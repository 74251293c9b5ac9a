/**
 * The LimitRange kind: minimum, maximum and default resources for the Pods, containers and PVCs of a namespace.
 *
 * Upstream: pkg/registry/core/limitrange, pkg/apis/core/v1/defaults.go
 */
import { roundedAmounts } from '../../../api/amounts.ts'
import { every, type Fill, filling, inTurn } from '../../../api/filling.ts'
import { defineKind } from '../../../api/kind.ts'
import type { LimitRange, LimitRangeItem } from '../../../api/types.generated.ts'
import { randomUid } from '../../../std/draw.ts'
import { validateLimitRange } from './validate.ts'

const rounded = filling<LimitRangeItem>(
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
const item: Fill<LimitRangeItem> = (said) => {
  if (said.type !== 'Container') return said
  const limits = { ...said.max, ...said.default }
  const requests = { ...said.min, ...limits, ...said.defaultRequest }
  return {
    ...said,
    ...(Object.keys(limits).length > 0 && { default: limits }),
    ...(Object.keys(requests).length > 0 && { defaultRequest: requests }),
  }
}

export const limitRangeKind = defineKind<LimitRange>({
  resource: 'limitranges',
  defaults: filling<LimitRange>({}, { spec: filling({}, { limits: every(inTurn(rounded, item)) }) }),
  beginCreate: (object, { draw, now }) =>
    object.metadata.name
      ? object
      : { ...object, metadata: { ...object.metadata, name: randomUid(draw, 'limitranges', now) } },
  validate: validateLimitRange,
  validateUpdate: validateLimitRange,
  createsOnUpdate: true,
})
