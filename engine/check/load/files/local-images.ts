/**
 * Finds the images that the commands of a repository build on a local cluster's nodes, or load into them. It only searches text, so that it
 * serves every language of scripts and the README.
 */
import { unique } from '../../../std/lists.ts'
import { matchesWildcard } from '../../../std/wildcard.ts'
import { type FileTree, isFile, isFolder, sortedNames } from '../../model/files/file-tree.ts'
import { baseName, join } from '../../model/files/paths.ts'
import { fileText } from './text.ts'

const COMMAND_FOLDERS = ['.', 'scripts', 'script', 'hack', '.github/workflows']

const COMMAND_FILE =
  /\/(?:(?:GNU)?makefile|\.?justfile|Jenkinsfile|package\.json|README\.md|(?:taskfile|\.gitlab-ci|\.github\/workflows\/[^/]+)\.ya?ml)$|\.(?:(?:ba)?sh|ps1|bat|mk)$/i

const MAX_FILE_BYTES = 128 * 1024

/** The commands of kind, minikube and k3d, and the `docker save` whose output k3s and MicroK8s import. */
const LOAD =
  /(?:\bload docker-image|(?:\b(?:minikube|k3d|ctr)\b|\*)[^\n;&|]{0,80}? (?:images? (?:load|import)|cache add)|\b(?:docker|podman) save) ([^\n;&|>]*)/g

/** Docker Desktop and `minikube docker-env` share their images with the node. */
const BUILD = /\bbuild\b[^\n;&|]*/g

const TAG_FLAG = / (?:-t|--tag)[ =](\S+)/g

/** An image that gets the name of a registry is meant to be pulled from there. */
const RETAG = /\b(?:docker|podman) tag (\S{1,200}) [^\s/]{1,200}\//g

const BUILDS_ON_NODE = /\b(?:docker|podman)-env\b|\bminikube image build\b/

const VARIABLE = /\$?\{\{.{0,80}?\}\}|\$\{[^}\n]{0,80}\}|\$\([^)\n]{0,80}\)|\${1,2}\w+/g

/** A variable that is assigned once, to a literal, gets that value. Any other becomes `*`. */
function withoutVariables(code: string): string {
  const values = new Map<string, string>()
  for (const [, name = '', value = ''] of code.matchAll(/^[ \t]*(?:export )?(\w+) ?:?= ?(.*)/gm))
    values.set(name, !values.has(name) && /^[\w./:-]{1,200}$/.test(value) ? value : '*')
  return code.replace(VARIABLE, (variable) => values.get(variable.replace(/[$(){} ]/g, '')) ?? '*')
}

function patternsIn(text: string): readonly string[] {
  if (!/\b(?:build|load|import|save|cache)\b/.test(text)) return []
  const code = withoutVariables(text.replace(/^[ \t]*#.*|\\\r?\n|["'`*\r]/gm, ''))
  // The value of a flag such as `--name` is the cluster.
  const loaded = [...code.matchAll(LOAD)].flatMap(([, rest]) =>
    rest!.replace(/(?:^| )(?:--name|--cluster|--profile|--nodes|--output|-[ncpo])[ =]\S+/g, '').split(/[\s,]+/),
  )
  const built = (code.match(BUILD) ?? []).flatMap((command) => [...command.matchAll(TAG_FLAG)].map(([, name]) => name!))
  const retagged = new Set([...code.matchAll(RETAG)].map(([, name]) => name))
  // `docker build -t $IMAGE` alone is more likely to be meant for a registry. Compose has the names in a file of its own.
  const onNode = BUILDS_ON_NODE.test(code)
    ? [...built, ...(/compose\b.{0,80} build\b/.test(code) ? ['*'] : [])]
    : built.filter((name) => !retagged.has(name) && !/^\*+(?::|$)/.test(name))
  return [...loaded, ...onNode].filter((name) => /^[a-z\d*][\w.:*-]*$/.test(name))
}

/** An image is usually named after the folder of its Dockerfile, which is this one or one of those in it. */
function imagesOfDockerfiles(files: FileTree, folder: string): readonly string[] {
  return [folder, ...sortedNames(files, folder).map((name) => join(folder, name))]
    .filter((path) =>
      ['Dockerfile', 'Containerfile'].some((name) => isFolder(files, path) && isFile(files, join(path, name))),
    )
    .map((path) => `${baseName(files.realPath(path)).toLowerCase()}:*`)
}

/** The images without a registry that the commands and Dockerfiles in and beside a folder build. A `*` stands for a variable. */
export function localImagesIn(files: FileTree, folder: string): readonly string[] {
  const paths = COMMAND_FOLDERS.map((name) => join(folder, name))
    .filter((path) => isFolder(files, path))
    .flatMap((path) => sortedNames(files, path).map((name) => join(path, name)))
    .filter((path) => COMMAND_FILE.test(`/${path}`) && (files.stat(path)?.size ?? 0) <= MAX_FILE_BYTES)
  return unique([
    ...paths.flatMap((path) => patternsIn(fileText(files, path, 'scan'))),
    ...imagesOfDockerfiles(files, folder),
  ])
}

const withTag = (name: string): string => (/:|\*$/.test(name) ? name : `${name}:latest`)

export const matchesLocalImage = (image: string, pattern: string): boolean =>
  matchesWildcard(withTag(image), withTag(pattern))
