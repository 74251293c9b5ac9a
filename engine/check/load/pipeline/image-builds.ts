/**
 * Records which Dockerfile a pipeline builds under which name. For example, `docker build -t $REGISTRY/web:$TAG -f ops/Dockerfile .`
 * builds the image `web` from `ops/Dockerfile`. The checker can then read in that Dockerfile how the program of a container starts.
 *
 * The readers of scripts, Makefiles and workflows call the functions here for each command (`call`) that they meet. They usually read a
 * pipeline for what it deploys, and then nothing is recorded. Only `readImageBuilds` gives them a list `builds` to fill.
 */
import { withoutTagAndDigest } from '../../../images/registry/image-reference.ts'
import type { YamlNode } from '../../../std/yaml/node.ts'
import { baseName, join } from '../../model/files/paths.ts'
import { flagValue, flagValues, parseArguments } from './arguments.ts'
import { itemsOf, nodeAt, scalarAt } from './ci-nodes.ts'
import { absolutePath } from './outputs.ts'
import type { Call, Reading } from './reading.ts'
import { exists, treePath } from './repository.ts'
import { asGlob, knownText, withDefaults } from './unknowns.ts'

interface WrittenBuild {
  readonly images: readonly string[]
  readonly context: string | undefined
  /** Relative to the working directory. By default, the file in the context. */
  readonly dockerfile: string | undefined
  readonly target: string | undefined
}

/** Matches text that may build an image, such as `docker build`, `buildah bud`, `$(DOCKER) build` or the name of kaniko. */
const MENTIONS_BUILD =
  /(?:docker|podman|nerdctl|buildah|buildx|minikube|\bacr|[)}])(?: image)? (?:build|bud)\b|kaniko|build-push|docker_build/i

export const mentionsBuild = (text: string): boolean => MENTIONS_BUILD.test(text)

/** Whether code must be read for the images that it builds, although it may deploy nothing. */
export const mayRecordBuild = ({ builds }: Reading, text: string): boolean =>
  builds !== undefined && mentionsBuild(text)

/** Adds one entry to `builds` for each name of the image. A build whose Dockerfile or stage is not known is left out. */
export function recordBuild(call: Call, { images, context = '.', dockerfile, target }: WrittenBuild): void {
  const { builds, repository } = call.reading
  if (!builds || (target && knownText(target) === undefined)) return
  const written = dockerfile ? [dockerfile] : [join(context, 'Dockerfile'), join(context, 'Containerfile')]
  const file = written.map((path) => absolutePath(call, path)).find((path) => exists(repository, path))
  if (file === undefined) return
  for (const image of images)
    builds.push({
      image: withoutTagAndDigest(asGlob(withDefaults(image))),
      file: treePath(repository, file),
      target: knownText(target) || undefined,
    })
}

/** The flags of the builders that take the next word as their value. */
const FLAGS_WITH_VALUE =
  `t tag f file target o output m memory c context d destination dockerfile r registry g resource-group image build-arg
build-context label annotation platform secret ssh network cache-from cache-to builder progress iidfile metadata-file add-host format`.split(
    /\s/,
  )

/**
 * Matches the name of a builder, or a variable such as `$DOCKER` or `$CONTAINER_TOOL`. `unknowns.ts` marks a variable
 * whose value is not known with the private characters U+E000 to U+E002.
 */
const BUILDER =
  /^(?:docker|podman|nerdctl|buildah|buildx|minikube|az)$|^\uE000\w*(?:docker|container|engine)\w*\uE001\uE002$/i

/** Reads the command if it builds an image with Docker, one of its replacements, or kaniko. */
export function readBuildCommand(call: Call): void {
  if (!call.reading.builds) return
  const [first = '', ...rest] = call.words
  const program = withDefaults(first)
  const parsed = parseArguments(rest, FLAGS_WITH_VALUE)
  const target = flagValue(parsed, 'target')
  if (/kaniko.*executor/.test(program)) {
    const context = flagValue(parsed, 'c', 'context')?.replace(/^dir:\/\//, '') ?? '.'
    const dockerfile = join(context, flagValue(parsed, 'f', 'dockerfile') ?? 'Dockerfile')
    return recordBuild(call, { images: flagValues(parsed, 'd', 'destination'), context, dockerfile, target })
  }
  // The verb is the first operand in `docker build`, and the second in `docker buildx build`.
  const verb = parsed.operands.slice(0, 2).findIndex((word) => word === 'build' || word === 'bud')
  const contexts = parsed.operands.slice(verb + 1)
  // A second operand is the value of a flag that is not listed, and either may be the context.
  if (verb < 0 || !BUILDER.test(baseName(program)) || contexts.length > 1) return
  const images = flagValues(parsed, 't', 'tag', 'image')
  recordBuild(call, { images, context: contexts[0], dockerfile: flagValue(parsed, 'f', 'file'), target })
}

const linesOf = (text = ''): readonly string[] => text.split(/[\s,]+/).filter(Boolean)

/** Reads GitHub's `docker/build-push-action`. The inputs are in lower case. */
export function readBuildAction(call: Call, action: string, inputs: ReadonlyMap<string, string>): void {
  if (!action.startsWith('docker/build-push-action')) return
  recordBuild(call, {
    images: linesOf(inputs.get('tags')),
    context: inputs.get('context'),
    dockerfile: inputs.get('file'),
    target: inputs.get('target'),
  })
}

/** Reads the artifacts of a Skaffold file or profile that are built from a Dockerfile. Its path is relative to the context. */
export function readSkaffoldArtifacts(call: Call, configuration: YamlNode): void {
  for (const artifact of itemsOf(nodeAt(configuration, 'build', 'artifacts'))) {
    if (['jib', 'ko', 'buildpacks', 'bazel', 'custom'].some((builder) => nodeAt(artifact, builder))) continue
    const builder = nodeAt(artifact, 'docker') ?? nodeAt(artifact, 'kaniko')
    const context = scalarAt(artifact, 'context') ?? '.'
    recordBuild(call, {
      images: [scalarAt(artifact, 'image') ?? ''],
      context,
      dockerfile: join(context, scalarAt(builder, 'dockerfile') ?? 'Dockerfile'),
      target: scalarAt(builder, 'target'),
    })
  }
}
