/**
 * When baselines had format 2, the commands of a script that is named like a test had no effect. Such a baseline matches only if that stays
 * so. For the same reason, `confirm: [.]` covers what only such scripts leave out.
 */
import { baseName, relative } from '../../model/files/paths.ts'
import type { SourceCommand } from '../../model/files/pipeline.ts'
import type { Scope } from './scope.ts'

/** `test-and-deploy.yml` is none. This belongs to the format, so it must not change. */
const TEST_SCRIPT =
  /(?:^|[/._-])(?:e2e|tests?|testing|conformance|kind|lint|examples?|samples?)(?![-_](?:and[-_])deploy)(?:[/._-]|$)/i

export function isInTestScript({ roots }: Scope, { place: { file } }: SourceCommand): boolean {
  const belowRoot = roots.map((root) => relative(root, file)).find((path) => !path.startsWith('..'))
  return TEST_SCRIPT.test(belowRoot || baseName(file))
}
