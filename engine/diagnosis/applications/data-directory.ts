/** A database server that does not use the data on its volume. */

import { ROOT_USER } from '../../images/file-permissions.ts'
import { ancestors, type FileTree, isFileError, mountFor } from '../../images/file-tree.ts'
import { SQL_SERVERS } from '../../images/sql/products.ts'
import { DATA_FILE, type ServerState } from '../../images/sql/server.ts'
import { tryObject } from '../../std/foreign-data.ts'
import { isWithin } from '../../std/paths.ts'
import type { Link } from '../model/chain.ts'
import { containerField, filesOf, type Program, podSpecShows } from './program.ts'
import { sqlStateOf } from './servers.ts'
import { type MountedVolume, mountedVolumes, variableSettings, volumeAt } from './settings.ts'

const hasTables = (state: ServerState | undefined): boolean =>
  Object.values(state?.databases ?? {}).some((tables) => Object.keys(tables ?? {}).length > 0)

function holdsData(files: FileTree, directory: string): boolean {
  const text = files.read(`${directory}/${DATA_FILE}`)
  return !isFileError(text) && hasTables(tryObject<ServerState>(text, 'databases'))
}

/** The server has created an empty database in one directory of its volume, while another one has the data. */
function otherDirectoryCause(program: Program, mounted: MountedVolume, directory: string): Link | undefined {
  const { subPath, ...whole } = mounted.mount
  const files = filesOf(program, { ...program.container, volumeMounts: [whole] }).as(ROOT_USER)
  const used = `${subPath ? `/${subPath}` : ''}${directory.slice(mounted.path.length)}`
  const names = files.list(mounted.path)
  const candidates = ['', ...ancestors(used), ...(isFileError(names) ? [] : names.map((name) => `/${name}`))]
  const withData = candidates.find((path) => path !== used && holdsData(files, mounted.path + path))
  if (withData === undefined) return undefined
  const cause = {
    type: 'app-other-data-directory',
    container: program.container.name,
    volume: whole.name,
    used: used || '/',
    withData: withData || '/',
  } as const
  const variable = variableSettings(program).find(({ name }) => name === 'PGDATA')
  if (variable && !subPath) return { cause, ...variable.place, evidence: [podSpecShows(program, 'PGDATA')] }
  const evidence = [podSpecShows(program, subPath ? `subPath: ${subPath}` : `mountPath: ${mounted.path}`)]
  return { cause, ...containerField(program, 'volumeMounts', mounted.index, 'subPath'), evidence }
}

export function dataDirectoryCause(program: Program): Link | undefined {
  const state = sqlStateOf(program)
  if (!state || !program.mainProcess) return undefined
  const product = SQL_SERVERS.get(program.mainProcess.program)!
  const directory = (new Map(program.mainProcess.environment).get('PGDATA') ?? product.directory).replace(/\/+$/, '')
  const volumes = mountedVolumes(program)
  const claim =
    volumes.find(({ volume }) => volume?.persistentVolumeClaim) ??
    volumes.find(({ volume, path }) => volume?.hostPath && isWithin(directory, path))
  const mounted = volumeAt(volumes, directory)
  // A VOLUME of the image can hide a part of a mounted volume.
  if (mounted && mountFor(filesOf(program).mounts, directory).at === mounted.path)
    return hasTables(state) ? undefined : otherDirectoryCause(program, mounted, directory)
  if (!claim) return undefined
  const { mountPath } = claim.mount
  return {
    cause: { type: 'app-data-outside-volume', container: program.container.name, directory, mountPath },
    ...containerField(program, 'volumeMounts', claim.index, 'mountPath'),
    evidence: [podSpecShows(program, `mountPath: ${mountPath}`)],
  }
}
