/** Guesses from names whether something runs in production. This guess is its tier. It never decides whether there is a finding. */

/** From the most to the least important. */
export const TIERS = ['production', 'unknown', 'before production'] as const

export type Tier = (typeof TIERS)[number]

// Both patterns match whole words only: `eu-prod` and `prod2`, but not `product`.
const PRODUCTION = /(?<![a-z])(?:prod|production|prd|live)(?![a-z])/i
const BEFORE_PRODUCTION =
  /(?<![a-z])(?:(?:pre|non)[-_]?prod(?:uction)?|dev|development|test|testing|qa|uat|stage|staging|stg|preview|sandbox|local)(?![a-z])/i

export function tierIn(name: string): Tier {
  if (BEFORE_PRODUCTION.test(name)) return 'before production'
  return PRODUCTION.test(name) ? 'production' : 'unknown'
}

/** Whether the whole name is that of a tier, as `prod` is. `local-path-provisioner` only contains such a word. */
export const isTierName = (name: string): boolean =>
  [BEFORE_PRODUCTION, PRODUCTION].some((words) => words.exec(name)?.[0] === name)

/** The outermost folder of a path that is named after a tier: `apps/prod` in `apps/prod/web`. */
export function tierFolderOf(path: string): string | undefined {
  const folders = path.split('/')
  const index = folders.findIndex(isTierName)
  return index < 0 ? undefined : folders.slice(0, index + 1).join('/')
}

const firstTierIn = (names: readonly string[]): Tier | undefined => names.map(tierIn).find((tier) => tier !== 'unknown')

/** In `overlays/test`, the word names a tier. */
const EXAMPLE_FOLDER =
  /(?:^|(?<!overlays|envs?|environments|clusters|stages)\/)[._]?(?:examples?|samples?|tests?|testdata|e2e|fixtures|tmpl|skeleton|boilerplate|archived?|deprecated|disabled|unused|old)(?:\/|$)/i

/** Whether a path leads through a folder of examples, tests, project templates or retired files, which belong to no tier. */
export const isExamplePath = (path: string): boolean => EXAMPLE_FOLDER.test(path)

interface TierNames {
  readonly environment?: string | undefined
  readonly name: string
  readonly deployedBy?: string | undefined
  readonly path: string
}

/**
 * The environment decides, unless it names no tier, like the Argo CD destination `in-cluster`. Next is the outermost folder that is named
 * after a tier. A word within a longer name may be a coincidence, so among those, production wins.
 */
export function tierOf({ environment = '', name, deployedBy = '', path }: TierNames): Tier {
  const folders = path.split('/')
  const stated = firstTierIn(environment.split('/').reverse()) ?? firstTierIn(folders.filter(isTierName))
  if (stated) return stated
  const names = [...folders, ...name.split('/'), ...deployedBy.split('/')]
  return names.some((one) => tierIn(one) === 'production') ? 'production' : (firstTierIn(names) ?? 'unknown')
}
