/**
 * Reads the images that a Compose file builds. For example, `web: {build: ./frontend}` builds the image `web` from `frontend/Dockerfile`.
 *
 * Upstream: https://github.com/compose-spec/compose-spec/blob/main/build.md
 * Left out: `extends`, `include`, and the variables of `.env`, which may hold credentials.
 */
import { withoutTagAndDigest } from '../../../images/registry/image-reference.ts'
import { jsonAtPath, jsonListAt, jsonMapAt, jsonTextAt } from '../../../std/json-value.ts'
import type { ImageBuild } from '../../model/applications/built-program.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import { join, parentOf } from '../../model/files/paths.ts'
import { readManifests } from '../files/read-manifests.ts'
import { fileText } from '../files/text.ts'

/**
 * Replaces each variable with its default, or else with a wildcard: `web:${TAG:-1}` becomes `web:1`, and `web:${TAG}` becomes `web:*`. A
 * variable with an empty default, as in `${REGISTRY-}web`, usually holds a registry, so it becomes a wildcard and a slash.
 */
const withDefaults = (text: string): string =>
  text.replace(/\$\{\w+(?::?-([^}]*)|[^}]*)\}|\$\w+/g, (_, fallback) => (fallback === '' ? '*/' : (fallback ?? '*')))

/** Lists the builds of the file. If the service `web` has no `image`, its image is assumed to be called `web`. */
export function composeBuildsIn(files: FileTree, path: string): readonly ImageBuild[] {
  const [document] = readManifests(fileText(files, path, 'scan'), path).manifests
  return Object.entries(jsonMapAt(document?.object, 'services')).flatMap(([name, service]) => {
    const build = jsonAtPath(service, 'build')
    if (!build || jsonAtPath(build, 'dockerfile_inline')) return []
    const context = typeof build === 'string' ? build : jsonTextAt(build, 'context') || '.'
    const dockerfile = jsonTextAt(build, 'dockerfile') || 'Dockerfile'
    const file = join(join(parentOf(path), withDefaults(context)), withDefaults(dockerfile))
    const target = withDefaults(jsonTextAt(build, 'target')) || undefined
    return [jsonTextAt(service, 'image') || name, ...jsonListAt(build, 'tags').map(String)].map((image) => ({
      image: withoutTagAndDigest(withDefaults(image)),
      file,
      target,
    }))
  })
}
