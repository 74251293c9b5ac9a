/**
 * Two uncertainties when the applications of one environment are checked against each other: whether two of them really go to the same
 * cluster, and whether a manifest has made-up values.
 */
import type { Application } from '../../model/applications/application.ts'
import { parentOf } from '../../model/files/paths.ts'
import { isPartialFile } from '../../model/files/template-files.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { FluxAppliedManifest } from '../flux/objects.ts'
import { IN_CLUSTER } from '../gitops/tool.ts'

const deployerFolderOf = ({ deployedBy }: Application): string | undefined =>
  deployedBy && parentOf(deployedBy.place.file)

/** Every installation of Argo CD calls its own cluster `in-cluster`, so folders such as `dev/` and `prod/` may mean different ones. */
export const isSameCluster = (one: Application, other: Application): boolean =>
  one.environment !== IN_CLUSTER || deployerFolderOf(one) === deployerFolderOf(other)

/** Whether the manifest may have a dummy value for a variable whose value is not known. */
export const hasMadeUpValues = (application: Application, manifest: Manifest): boolean =>
  [manifest, application.deployedBy].some((one) => (one as FluxAppliedManifest | undefined)?.hasMadeUpValues) ||
  application.assumptions.some(({ standInFields = [] }) =>
    standInFields.some(
      // A field that a file such as `_helpers.tpl` writes is not in the file of its object.
      ({ place, path }) => place.file === (isPartialFile(place.file) ? manifest.placeOf(path) : manifest.place).file,
    ),
  )
