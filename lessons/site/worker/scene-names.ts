/**
 * Builds and parses presets such as `exercise:pods/probes@2` and `lesson:pods/probes@2`. A scene is the versioned
 * initial cluster of a lesson or an exercise, and a preset is the name that identifies it. Version 1 has no suffix,
 * because sessions were saved before scenes had versions.
 */

export const isScene = (preset: string): boolean => /^(exercise|lesson):/.test(preset)

/** `name` is a preset without its version. */
export const presetOf = (name: string, version: number): string => (version === 1 ? name : `${name}@${version}`)

export const nameOf = (preset: string): string => preset.replace(/@\d+$/, '')

export const versionOf = (preset: string): number => Number(/@(\d+)$/.exec(preset)?.[1] ?? 1)

/** The scene's path under `exercises/` in the site, without `.json`. A preset may come from a share link, so it is checked. */
export function sitePathOf(preset: string): string | undefined {
  const [, kind, path] = /^(exercise|lesson):([\w-]+\/[\w-]+(?:@\d+)?)$/.exec(preset) ?? []
  return kind === 'lesson' ? `lessons/${path}` : path
}

export const sceneUrl = (path: string): string =>
  `${import.meta.env.BASE_URL.replace(/\/$/, '')}/exercises/${path}.json`
