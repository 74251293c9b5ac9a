/** The rule `not-in-version`: the Kubernetes version of the user's cluster (the target version) lacks an API, a field or a value. */
import { availabilityIn, isAvailableIn, type KindAvailability, minorsWith } from '../../model/versions/availability.ts'
import { minorText } from '../../model/versions/kubernetes-version.ts'
import type { FindingText, Rule } from '../rule.ts'
import { rangeText, type UnavailableField, unavailableFieldText } from './version-wording.ts'

interface UnservedApi {
  readonly type: 'unserved-api'
  /** The minor version of the target. */
  readonly minor: number
  readonly api: KindAvailability
  /** The other API versions of the kind that some release serves by default. */
  readonly alternatives: readonly KindAvailability[]
}

export type NotInVersionCause =
  | UnservedApi
  /** `isDropped`: the deployment tool lets the API server drop unknown fields. */
  | (UnavailableField & { readonly type: 'absent-field'; readonly isDropped: boolean })
  | (UnavailableField & { readonly type: 'refused-value' })

/** In a history, `+` marks a version that serves the API, and `g` one in which it is off by default. */
function unservedApiMessage({ api: { kind, apiVersion, history }, minor }: UnservedApi): string {
  const unserved = `Kubernetes ${minorText(minor)} does not serve ${kind} in ${apiVersion}`
  if (availabilityIn(history, minor) === 'g') return `${unserved} by default`
  const last = minorsWith(history, '+g').at(-1)!
  if (last < minor) return `${unserved}: it was removed in ${minorText(last + 1)}`
  const range = rangeText(history)
  if (range) return `${unserved}: it is served ${range}`
  return `${unserved}: it exists ${rangeText(history, 'g')}, and is off by default`
}

function unservedApiFix({ api, alternatives, minor }: UnservedApi): string {
  const served = alternatives.find(({ history }) => isAvailableIn(history, minor))
  if (served) return `Use apiVersion: ${served.apiVersion}.`
  const servedLater = [api, ...alternatives].find(({ history }) =>
    minorsWith(history, '+').some((later) => later > minor),
  )
  const upgrade = servedLater
    ? `, or upgrade the cluster to ${minorText(minorsWith(servedLater.history, '+')[0]!)}`
    : ''
  const change = servedLater && servedLater !== api ? ` and use apiVersion: ${servedLater.apiVersion}` : ''
  const isGated = availabilityIn(api.history, minor) === 'g'
  const ignore = isGated ? ' If your cluster enables this API, ignore this rule for the object.' : ''
  return `Remove the object${upgrade}${change}.${ignore}`
}

function describeNotInVersion(cause: NotInVersionCause): FindingText {
  switch (cause.type) {
    case 'unserved-api':
      return { message: unservedApiMessage(cause), fix: unservedApiFix(cause) }
    case 'absent-field':
      return cause.isDropped
        ? { severity: 'warning', ...unavailableFieldText(cause, 'does not have this field, and drops it') }
        : unavailableFieldText(cause, 'does not have this field')
    case 'refused-value':
      return unavailableFieldText(cause, `does not accept ${cause.valueDescription}`)
  }
}

export const notInVersionRule: Rule<NotInVersionCause> = {
  name: 'not-in-version',
  severity: 'error',
  description: 'The target version of Kubernetes does not have an API, a field or a value that a manifest uses.',
  why: 'An API server of that version rejects the object. The finding is only a warning if your tool lets the API server drop unknown fields.',
  fix: 'Use an API, field or value that the version has, or correct --kubernetes-version.',
  describe: describeNotInVersion,
}
