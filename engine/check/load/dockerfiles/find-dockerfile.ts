/**
 * Finds the Dockerfile that builds an image. For `registry.example/shop/web:1`, it takes the first of these:
 *
 * 1. the one that the pipeline builds under the name `web`;
 * 2. the one that a Compose file builds under that name;
 * 3. one whose path has that name, such as `code/web/Dockerfile` or `web.Dockerfile`.
 *
 * A build with the full name of the image comes before all three. If several Dockerfiles fit equally well, none is
 * chosen.
 */

import { allContainers } from '../../../api/pod-template.ts'
import { withoutTagAndDigest } from '../../../images/registry/image-reference.ts'
import { OFFICIAL_NAMES } from '../../../images/registry/official-names.ts'
import { lazy, memoizeByString } from '../../../std/cache.ts'
import { groupBy } from '../../../std/group-by.ts'
import { distinctBy, unique } from '../../../std/lists.ts'
import { matchesWildcard } from '../../../std/wildcard.ts'
import type { ImageBuild } from '../../model/applications/built-program.ts'
import { type FileTree, isFolder } from '../../model/files/file-tree.ts'
import { baseName, parentOf } from '../../model/files/paths.ts'
import type { Workload } from '../../model/objects/workload.ts'
import { fileText } from '../files/text.ts'
import { workTreeRootOf } from '../files/work-tree.ts'
import { readImageBuilds } from '../pipeline/read-pipeline.ts'
import { DOCKERFILE_NAME, findBuildFiles } from './build-files.ts'
import { composeBuildsIn } from './compose-builds.ts'
import { FOR_DEVELOPMENT, finalStageOf, type Stage } from './final-stage.ts'

export interface FoundDockerfile {
  readonly file: string
  readonly text: string
  readonly stage: Stage
}

/** What is known about the builds of one repository. */
interface Builds {
  readonly ofPipeline: readonly ImageBuild[]
  readonly ofCompose: readonly ImageBuild[]
  /** Each Dockerfile, under the name that its path suggests. */
  readonly ofPaths: readonly ImageBuild[]
  /** The names of the repository itself, as `comparable` spells them. */
  readonly projects: readonly string[]
}

/** `Basket.API` and `basket-api` are the same name. */
const comparable = (name: string): string => name.toLowerCase().replace(/\.git$|[^a-z\d*]/g, '')

const nameOfImage = (image: string): string => comparable(baseName(image))

/** Where a path begins: the working directory, a folder above it, or the root of the file system. */
const isStartOfPath = (folder: string): boolean =>
  folder === '.' || baseName(folder) === '..' || parentOf(folder) === folder

const startOfPath = (folder: string): string => (isStartOfPath(folder) ? folder : startOfPath(parentOf(folder)))

/** The folder that is searched: the git work tree that the path names, or else the working directory. Undefined for a path outside both. */
const searchedFolderOf = (files: FileTree, folder: string): string | undefined =>
  workTreeRootOf(files, folder, isStartOfPath) ?? (startOfPath(folder) === '.' ? '.' : undefined)

/** Matches the suffixes that name no program. `Dockerfile.prod` is another Dockerfile for the program of its folder. */
const VARIANT = /^(?:prod(?:uction)?|release|staging|k8s|kubernetes|ci|alpine|slim|distroless|multistage)$/i

/** Matches the folders that name no program. `web/docker/Dockerfile` belongs to `web`. */
const PACKAGING_FOLDER = /^(?:\.?docker|build|container|deploy|src)$/i

/**
 * Returns the names of the image that the path suggests: `web` for `web.Dockerfile` or `web/Dockerfile`. A plain
 * Dockerfile in the root gets the names of the repository (`projects`).
 */
function namesOfDockerfile(file: string, root: string, projects: readonly string[]): readonly string[] {
  const [, prefix, suffix] = DOCKERFILE_NAME.exec(baseName(file))!
  const own = prefix ?? suffix
  if (own !== undefined && !VARIANT.test(own)) return [own]
  const parent = parentOf(file)
  const folder = parent !== root && PACKAGING_FOLDER.test(baseName(parent)) ? parentOf(parent) : parent
  return folder === root ? projects : [baseName(folder)]
}

const isForCluster = ({ file, target = '' }: ImageBuild): boolean =>
  !FOR_DEVELOPMENT.test(baseName(file)) && !FOR_DEVELOPMENT.test(target)

/** Each service of a large repository may have a Compose file for its own tests. */
const MAX_COMPOSE_FILES = 100

function buildsIn(files: FileTree, root: string): Builds {
  const { dockerfiles, composeFiles, pipelineFiles } = findBuildFiles(files, root)
  if (dockerfiles.length === 0) return { ofPipeline: [], ofCompose: [], ofPaths: [], projects: [] }
  const projects = (files.gitRemotes?.(root) ?? []).map((url) => comparable(baseName(url)))
  // A Compose file may name any path, such as one in another checkout.
  const listed = new Set(dockerfiles)
  return {
    ofPipeline: readImageBuilds(files, root, pipelineFiles).filter(isForCluster),
    ofCompose: composeFiles
      .slice(0, MAX_COMPOSE_FILES)
      .flatMap((path) => composeBuildsIn(files, path))
      .filter((build) => listed.has(build.file) && isForCluster(build)),
    ofPaths: dockerfiles
      .flatMap((file) => namesOfDockerfile(file, root, projects).map((image) => ({ image, file })))
      .filter(isForCluster),
    projects,
  }
}

/**
 * The builds that fit an image best.
 * @param hasNamesake Another image has the same last part, as `a/web` and `b/web` have. Only the exact name can then tell them apart.
 */
function buildsOfImage(builds: Builds, image: string, hasNamesake: boolean): readonly ImageBuild[] {
  const { ofPipeline, ofCompose, ofPaths, projects } = builds
  const name = nameOfImage(image)
  // A build of `$REGISTRY/web` has an asterisk in place of the variable, which matches any registry.
  const hasFullName = (build: ImageBuild): boolean =>
    build.image.includes('/') &&
    nameOfImage(build.image) === name &&
    matchesWildcard(image, build.image) &&
    !(hasNamesake && build.image.includes('*'))
  const namesRegistryOrOwner = (build: ImageBuild): boolean => /^[^*]+\//.test(build.image)
  const withShortName = (list: readonly ImageBuild[], wanted: string): readonly ImageBuild[] =>
    list.filter((build) => nameOfImage(build.image) === wanted && !namesRegistryOrOwner(build))
  // The repository `shop` may call the image of its folder `web` `shop-web`.
  const project = projects.find((one) => name.startsWith(one))
  const shortNames = project === undefined ? [name] : [name, name.slice(project.length)]
  // From the best evidence to the weakest. The first list that is not empty decides.
  const candidates = [
    ofPipeline.filter(hasFullName),
    ofCompose.filter(hasFullName),
    ...(hasNamesake ? [] : shortNames).flatMap((wanted) =>
      [ofPipeline, ofCompose, ofPaths].map((list) => withShortName(list, wanted)),
    ),
  ]
  return distinctBy(candidates.find(({ length }) => length > 0) ?? [], ({ file, target }) => `${file} ${target}`)
}

const MAX_DOCKERFILE_BYTES = 128 * 1024

function readDockerfile(files: FileTree, image: string, { file, target }: ImageBuild): FoundDockerfile | undefined {
  const text = (files.stat(file)?.size ?? 0) > MAX_DOCKERFILE_BYTES ? '' : fileText(files, file, 'scan')
  const stage = finalStageOf(text, target)
  // A Dockerfile that starts from the image does not build it.
  return stage && withoutTagAndDigest(stage.base) !== image ? { file, text, stage } : undefined
}

/**
 * Whether the repository may build this image. An official name such as `nginx` is excluded, because a folder with that
 * name usually builds on the official image.
 */
const mayBeOwnImage = (image: string): boolean =>
  /^\w[\w.-]*$/.test(baseName(image)) && !OFFICIAL_NAMES.includes(baseName(image))

type DockerfileOfImage = (image: string) => FoundDockerfile | undefined

/**
 * Creates a finder, which is used in two steps. Given a path and the workloads that were loaded from it, it returns a
 * function from an image to its Dockerfile. A repository is searched only once, and only when that function gets an
 * image that may be built there.
 */
export function dockerfileFinder(given: FileTree): (path: string, workloads: readonly Workload[]) => DockerfileOfImage {
  // Reading these files must not mark them as deployed by Flux or Argo CD.
  const files = given.unrecorded ?? given
  const buildsOfRoot = memoizeByString((root) => buildsIn(files, root))
  return (path, workloads) => {
    const root = files.stat(path) && searchedFolderOf(files, isFolder(files, path) ? path : parentOf(path))
    const imagesByName = lazy(() => {
      const images = workloads.flatMap(allContainers).map(({ image = '' }) => withoutTagAndDigest(image))
      return groupBy(unique(images), nameOfImage)
    })
    return (written) => {
      const image = withoutTagAndDigest(written)
      if (!root || !mayBeOwnImage(image)) return undefined
      const hasNamesake = (imagesByName().get(nameOfImage(image))?.length ?? 0) > 1
      const builds = buildsOfImage(buildsOfRoot(root), image, hasNamesake)
      return builds.length === 1 ? readDockerfile(files, image, builds[0]!) : undefined
    }
  }
}
