/** Resolves the workloads that a `kubectl rollout` subcommand operates on, and defines the shared flags. */
import type { JsonObject } from '../../../std/json-value.ts'
import type { Invocation } from '../../command.ts'
import type { Resource } from '../../discovery.ts'
import { type KubectlError, kubectlError } from '../../errors.ts'
import { SELECTOR_FLAG } from '../../flag-groups.ts'
import type { Flags } from '../../flags.ts'
import {
  FILENAME_FLAGS,
  type FoundObjects,
  filenameOptionsOf,
  findTypedObjects,
  namespaceOf,
} from '../../resource-builder.ts'
import { writeStderr } from '../../session.ts'

export const ROLLOUT_FLAGS: Flags = {
  ...FILENAME_FLAGS('Files, directories or addresses that name the objects.'),
  ...SELECTOR_FLAG,
}

/** The Accept header that upstream's resource builder sends for typed objects. */
export const ACCEPT_ANY = 'application/json, */*'

export function missingResource({ args, flags }: Invocation): KubectlError | undefined {
  const named = args.length > 0 || flags.list('filename').length > 0 || flags.text('kustomize') !== ''
  return named ? undefined : kubectlError('required resource not specified')
}

export const findRollouts = ({ args, flags, session }: Invocation): FoundObjects | KubectlError =>
  findTypedObjects(session, {
    args,
    ...filenameOptionsOf(flags),
    labelSelector: flags.text('selector'),
    typeMeansAll: true,
    latest: true,
    requestOptions: { accept: ACCEPT_ANY },
  })

export const printNoResources = ({ session }: Invocation): void =>
  writeStderr(session, `No resources found in ${namespaceOf(session)} namespace.\n`)

export const withKindOf = (object: JsonObject, resource: Resource): JsonObject => ({
  apiVersion: resource.group ? `${resource.group}/${resource.version}` : resource.version,
  kind: resource.kind,
  ...object,
})
