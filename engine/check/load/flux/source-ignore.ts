/**
 * The patterns of `.sourceignore` and `spec.ignore`. Unlike in git, the last pattern that matches a path or a folder above it decides, so
 * `!/apps/web` brings a folder back although `/*` excludes its parent.
 *
 * Upstream: github.com/fluxcd/pkg/sourceignore, github.com/go-git/go-git/plumbing/format/gitignore
 */
import { globPattern } from '../../../helm/chart/glob.ts'

export interface SourceIgnorePattern {
  readonly text: string
  /** The file or the field that has it. */
  readonly origin: string
  readonly isNegated: boolean
  /** `names` lead from the root of the source to the path. */
  readonly covers: (names: readonly string[], isFolder: boolean) => boolean
}

/** One name of a pattern. */
interface NameStep {
  readonly accepts: (name: string) => boolean
  readonly isAtAnyDepth: boolean
}

/** Go's `filepath.Match` has no braces, and only `^` negates a class. */
function fileNameMatcher(glob: string): NameStep['accepts'] {
  if (!/[*?[\\]/.test(glob)) return (name) => name === glob
  const extension = /^\*([\w.]+)$/.exec(glob)?.[1]
  if (extension) return (name) => name.endsWith(extension)
  const pattern = globPattern(glob.replace(/[{}]/g, '\\$&').replaceAll('[!', '[\\!'))
  return (name) => pattern?.matches(name) === true
}

/** Empty for a pattern that matches nothing. */
function nameStepsOf(glob: string): readonly NameStep[] {
  const parts = glob.split('/')
  if (parts.length === 1) return [{ accepts: fileNameMatcher(glob), isAtAnyDepth: true }]
  if (parts.some((part) => part !== '**' && part.includes('**'))) return []
  return parts.flatMap((part, index) =>
    part === '' || part === '**' ? [] : { accepts: fileNameMatcher(part), isAtAnyDepth: parts[index - 1] === '**' },
  )
}

function parseIgnorePattern(text: string, origin: string, folderDepth: number): SourceIgnorePattern {
  const steps = nameStepsOf(text.replace(/^!|\/$/g, ''))
  const covers: SourceIgnorePattern['covers'] = (names, isFolder) => {
    let depth = folderDepth
    for (const { accepts, isAtAnyDepth } of steps) {
      const offset = names.slice(depth, isAtAnyDepth ? undefined : depth + 1).findIndex(accepts)
      if (offset < 0) return false
      depth += offset + 1
    }
    const endsAtFolder = isFolder || depth < names.length
    return steps.length > 0 && (endsAtFolder || !text.endsWith('/'))
  }
  return { text, origin, isNegated: text.startsWith('!'), covers }
}

/** @param folderDepth How far below the root of the source the file with the patterns is. */
export const parseSourceIgnore = (text: string, origin: string, folderDepth = 0): readonly SourceIgnorePattern[] =>
  text
    .split('\n')
    .map((line) => line.trimEnd())
    .filter((line) => line !== '' && !line.startsWith('#'))
    .map((line) => parseIgnorePattern(line, origin, folderDepth))

const builtInPatterns = (list: string): readonly SourceIgnorePattern[] =>
  parseSourceIgnore(list.replace(/\s+/g, '\n'), "Flux's built-in patterns")

export const GIT_FILE_PATTERNS: readonly SourceIgnorePattern[] = builtInPatterns(
  '.git/ .gitattributes .gitignore .gitmodules',
)

/** These apply only to a source that has no pattern of its own. */
export const DEFAULT_IGNORE_PATTERNS: readonly SourceIgnorePattern[] = builtInPatterns(`
  *.flv *.gif *.jpeg *.jpg *.png *.tar.gz *.wmv *.zip
  .circleci/ .drone.yml .flux.yaml .github/ .gitlab-ci.yml .goreleaser.yml .sops.yaml .travis.yml
  appveyor.yml cloudbuild.yaml codeship-services.yml codeship-steps.yml`)
