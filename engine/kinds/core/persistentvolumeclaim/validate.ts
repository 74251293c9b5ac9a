/**
 * Validation of PersistentVolumeClaim updates. A bound claim can change only its storage request and
 * VolumeAttributesClass.
 *
 * Upstream: pkg/apis/core/validation/validation.go (ValidatePersistentVolumeClaimUpdate)
 */
import { compareAmounts } from '../../../api/amounts.ts'
import { equalJson } from '../../../api/equal.ts'
import type { Problem } from '../../../api/problem.ts'
import type {
  PersistentVolumeClaim,
  PersistentVolumeClaimSpec,
  PersistentVolumeClaimStatus,
} from '../../../api/types.generated.ts'
import { all, at, type Check, eachEntry, FINE, first, like } from '../../../api/validate/check.ts'
import { qualifiedName } from '../../../api/validate/formats.ts'
import { unchanged } from '../../../api/validate/immutable.ts'
import { internalForm } from '../../../api/validate/internal-form.ts'
import { forbidden, notSupported } from '../../../api/validate/problems.ts'
import { basicAmount, isNative } from '../../../api/validate/resource-names.ts'
import { goJson } from '../../../std/go-text.ts'
import { unifiedDiff } from '../../../std/unified-diff.ts'
import { claimSpec } from './validate-spec.ts'

const NO_SPEC: PersistentVolumeClaimSpec = {}

export const validateClaim = ({ spec = NO_SPEC }: PersistentVolumeClaim): readonly Problem[] => claimSpec(spec, 'spec')

/** An unset `storageClassName` may be set later, which allows retroactive default class assignment. */
const withoutClass = ({ storageClassName: _, ...spec }: PersistentVolumeClaimSpec): PersistentVolumeClaimSpec => spec

/** The new spec with its mutable fields reset to their old values, for comparison. */
function settled(claim: PersistentVolumeClaim, before: PersistentVolumeClaimSpec): PersistentVolumeClaimSpec {
  const { spec: given = NO_SPEC, status } = claim
  const spec = before.storageClassName === undefined ? withoutClass(given) : given
  const named = before.volumeName ? spec : { ...spec, ...(spec.volumeName && { volumeName: undefined }) }
  if (status?.phase !== 'Bound' || !spec.resources?.requests) return named as PersistentVolumeClaimSpec
  const requests = { ...spec.resources.requests, storage: before.resources?.requests?.storage ?? '0' }
  const { volumeAttributesClassName: _, ...kept } = named
  const className = before.volumeAttributesClassName
  const resources = { ...spec.resources, requests }
  return { ...kept, resources, ...(className !== undefined && { volumeAttributesClassName: className }) } as never
}

const FIXED =
  'spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims'

const specText = (spec: PersistentVolumeClaimSpec): string =>
  goJson(internalForm('PersistentVolumeClaimSpec', spec), ' ')

const isDefined = ([, value]: readonly [string, unknown]): boolean => value !== undefined

const plain = (spec: object): object => Object.fromEntries(Object.entries(spec).filter(isDefined))

function fixed(claim: PersistentVolumeClaim, before: PersistentVolumeClaimSpec): readonly Problem[] {
  const now = plain(settled(claim, before))
  if (equalJson(now, before)) return FINE
  return [forbidden('spec', `${FIXED}\n${unifiedDiff(specText(before), specText(now))}`)]
}

const storageOf = ({ spec }: PersistentVolumeClaim): string => spec?.resources?.requests?.storage ?? '0'

/** The request can be lowered only while it stays above `status.capacity`. */
function notSmaller(claim: PersistentVolumeClaim, old: PersistentVolumeClaim): readonly Problem[] {
  const wanted = storageOf(claim)
  const isLess = compareAmounts(wanted, storageOf(old)) < 0
  const has = old.status?.capacity?.storage ?? '0'
  return isLess && compareAmounts(wanted, has) <= 0
    ? [forbidden('spec.resources.requests.storage', 'field can not be less than status.capacity')]
    : FINE
}

const CLASS = 'spec.volumeAttributesClassName'

/** `volumeAttributesClassName` cannot be cleared once a class has been applied. */
function classKept({ spec }: PersistentVolumeClaim, { spec: before, status: had }: PersistentVolumeClaim) {
  const [now, set] = [spec?.volumeAttributesClassName, had?.currentVolumeAttributesClassName !== undefined]
  if (!set || now || now === before?.volumeAttributesClassName) return FINE
  const what = now === undefined ? 'nil' : 'empty string'
  return [forbidden(CLASS, `update to ${what} is forbidden when status.currentVolumeAttributesClassName is not nil`)]
}

/** `storage` is the only native resource name allowed. */
const given: Check<string> = (name, path) => {
  const wrong = like(qualifiedName)(name, path)
  return wrong.length > 0 || !isNative(name) || name === 'storage' ? wrong : [notSupported(path, name, ['storage'])]
}

const RESIZING = [
  'ControllerResizeInProgress',
  'ControllerResizeInfeasible',
  'NodeResizeInProgress',
  'NodeResizeInfeasible',
  'NodeResizePending',
]

const status = all<PersistentVolumeClaimStatus>(
  at('capacity', eachEntry(basicAmount)),
  at('allocatedResourceStatuses', (statuses, path) =>
    Object.keys(statuses)
      .sort()
      .flatMap((name) => [
        ...given(name, path),
        ...(RESIZING.includes(statuses[name]!) ? FINE : [notSupported(path, name, RESIZING)]),
      ]),
  ),
  at('allocatedResources', (amounts, path) =>
    Object.keys(amounts)
      .sort()
      .flatMap((name) => first(given, () => basicAmount(amounts[name]!, `${path}[${name}]`))(name, path)),
  ),
)

export function validateClaimUpdate(
  claim: PersistentVolumeClaim,
  old: PersistentVolumeClaim,
  door: string,
): readonly Problem[] {
  if (door === 'status') return status(claim.status ?? {}, 'status')
  const before = old.spec ?? NO_SPEC
  return [
    ...validateClaim(claim),
    ...fixed(claim, before),
    ...notSmaller(claim, old),
    ...unchanged('volumeMode', claim.spec?.volumeMode, before.volumeMode),
    ...classKept(claim, old),
  ]
}
