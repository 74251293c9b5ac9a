/** Recognises the folders that hold the input of tests. Their manifests are often invalid on purpose, and are not deployed. */

import { TEST_RUNNERS } from '../../knowledge/test-runners.ts'
import { type FileTree, isFolder } from '../../model/files/file-tree.ts'
import { baseName, join, parentOf } from '../../model/files/paths.ts'

/** Names that only tests use: `testdata`, `e2e-test-fixtures`, `__snapshots__`, `golden`. */
const DATA_FOLDER =
  /^(?:(?:.+[-_.])?test[-_]?(?:data\d*|fixtures?|cases|files|assets|resources)(?:[-_.].+)?|_*(?:fixtures?|snapshots)_+|__tests__|goldens?)$/i

/** These names may also be those of an environment or an application. */
const TEST_FOLDER = /^(?:tests?|e2e|e2e[-_]tests?|(?:integration|unit)[-_]?tests?|spec)$/i
const ENVIRONMENT = /^(?:dev|development|qa|uat|stage|staging|preprod|prod|production)$/i

/** A shell script is no evidence of tests, because environments have those too. */
const PROGRAM = /\.(?:go|py|rb|rs|java|kt|cs|[cm]?[jt]s|bats|rego)$/

const isTestCode = (name: string): boolean =>
  PROGRAM.test(name) || TEST_RUNNERS.some(({ fileName }) => fileName.test(name))

/** How many levels of subfolders are searched. */
const TEST_CODE_DEPTH = 2

function holdsTestCode(files: FileTree, folder: string, depth: number): boolean {
  const names = files.list(folder).filter((name) => !name.startsWith('.') && name !== 'node_modules')
  if (names.some(isTestCode)) return true
  const paths = depth > 0 ? names.map((name) => join(folder, name)) : []
  return paths.some((path) => isFolder(files, path) && holdsTestCode(files, path, depth - 1))
}

export function isTestData(files: FileTree, folder: string): boolean {
  const name = baseName(folder)
  if (DATA_FOLDER.test(name) || /^fixtures?$/i.test(name)) return true
  if (!TEST_FOLDER.test(name)) return false
  // Maven and Gradle keep tests in `src/test`.
  if (baseName(parentOf(folder)) === 'src') return true
  // Beside `prod`, a folder named `test` is an environment.
  return (
    !files.list(parentOf(folder)).some((sibling) => ENVIRONMENT.test(sibling)) &&
    holdsTestCode(files, folder, TEST_CODE_DEPTH)
  )
}
