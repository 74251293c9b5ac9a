/** What a scene or a command needs besides kubectl, a shell and an ordinary cluster. */
import { ADD_ONS, addOnLocation } from '#engine/cluster/presets/add-ons.ts'
import type { Exercise } from '#engine/grading/exercise.ts'
import type { Files } from '#exercises/versions/sources.ts'
import { isObserver, isOwnProgram, programsIn } from '../../session/chinese/own-commands.ts'

export interface Need {
  /** `observer` is a command of kubefold that changes nothing, `checker` is `kubefold` itself, and `simulator` is anything else that exists only here. */
  readonly kind:
    | 'observer'
    | 'checker'
    | 'simulator'
    | 'kubeadm'
    | 'version'
    | 'ssh'
    | 'add-on'
    | 'registry'
    | 'internet'
    | 'privileges'
  readonly name?: string
}

const OWN_IMAGE_OR_CHART = /(?<![\w./-])kubefold\/[a-z-]+|charts\.kubefold\.example/g
const PRIVILEGED = /\b(?:privileged|hostPID)\W+true|--privileged|--profile[= ]sysadmin|debug node\//
const PUBLIC_HOST =
  /(?<![\w-])(?:curl|wget|nc|ping|-f)\s(?:.*?[\s/])??((?:[\w-]+\.)+(?:com|io|net|org)|169\.254\.169\.254)(?![\w.-])/g

/** Some add-ons stand for no real product, and have images that exist only here. */
export const needOfAddOn = (name: string): Need => ({
  kind: ADD_ONS[addOnLocation(name)]?.match(OWN_IMAGE_OR_CHART) ? 'simulator' : 'add-on',
  name,
})

function needsOfProgram(name: string): readonly Need[] {
  if (name === 'kubefold') return [{ kind: 'checker', name }]
  if (isOwnProgram(name)) return [{ kind: isObserver(name) ? 'observer' : 'simulator', name }]
  if (name === 'ssh' || name === 'scp') return [{ kind: 'ssh' }]
  return name === 'podman' || name === 'docker' ? [{ kind: 'registry' }] : []
}

/** Also looks into those of `files` that the command names, or whose folder it names. */
export function needsOfCommand(command: string, files: Files): readonly Need[] {
  const namedIn = (code: string): readonly (readonly [path: string, text: string])[] => {
    const words = code.split(/[^\w./-]+/).map((word) => word.replace(/^\.\/|\/$/g, ''))
    return Object.entries(files).filter(([path]) => words.some((word) => `${path}/`.startsWith(`${word}/`)))
  }
  const scripts = /(?<![\w.])(?:(?:ba)?sh |\.\/)/.test(command) ? namedIn(command) : []
  const code = [command, ...scripts.flatMap(([path, text]) => (path.endsWith('.sh') ? text : []))].join('\n')
  const text = [code, ...namedIn(code).map(([, content]) => content)].join('\n')
  return [
    ...programsIn(code).flatMap(needsOfProgram),
    ...[...code.matchAll(/add-ons\/([\w-]+)\.yaml/g)].map(([, name]) => needOfAddOn(name!)),
    ...[...text.matchAll(OWN_IMAGE_OR_CHART)].map(([name]): Need => ({ kind: 'simulator', name })),
    ...[...text.matchAll(PUBLIC_HOST)].map(([, name]): Need => ({ kind: 'internet', name: name! })),
    ...(PRIVILEGED.test(text) ? [{ kind: 'privileges' } as const] : []),
  ]
}

/** The commands that prepare a scene, after its add-ons are installed. */
export const setupCommands = ({ scene, command }: Exercise): readonly string[] => [
  ...scene.map((path) => `kubectl apply -f ${path}`),
  ...(command === '' ? [] : [command]),
]

export function needsOfScene(exercise: Exercise, files: Files): readonly Need[] {
  const { cloud, bare, controlPlanes, onNodes, addOns, incidents, version } = exercise
  const needs: Need[] = []
  if (cloud) needs.push({ kind: 'simulator', name: 'cloud' })
  if (incidents.length > 0) needs.push({ kind: 'simulator', name: 'incidents' })
  if (bare || controlPlanes > 0) needs.push({ kind: 'kubeadm' })
  if (version !== '') needs.push({ kind: 'version', name: version })
  if (Object.keys(onNodes).length > 0) needs.push({ kind: 'ssh' })
  return [...needs, ...addOns.map(needOfAddOn), ...setupCommands(exercise).flatMap((one) => needsOfCommand(one, files))]
}
