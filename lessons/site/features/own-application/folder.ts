/** The learner's folder: where its files go when they arrive, and what the download adds. Paths start at the top of that folder. */
import type { ImportedFile } from '#engine/cluster/terminal/imported-file-type.ts'
import type { Files } from '#exercises/promises/task.ts'

/** The name of the downloaded folder, which the next lesson uses. */
export const FOLDER_NAME = 'my-app'

const MANIFESTS_FOLDER = 'deploy'
export const CHECKS_FOLDER = 'checks'

export const WORKFLOW_PATH = '.github/workflows/kubefold.yml'

/** The lesson shows the same text. */
export const WORKFLOW = `name: kubefold
on: [push, pull_request]
permissions:
  contents: read
jobs:
  check:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: 24 }
      - run: npm install --global ./kubefold-*.tgz
      - run: kubefold check ${CHECKS_FOLDER} --fail-on warning
`

export const templateFiles = (template: string): Files => ({ [`${MANIFESTS_FOLDER}/app.yaml`]: template })

/**
 * A single folder becomes the top folder, so that the download can be copied over it. Files that came in no folder go to `deploy`.
 * Files without a text, such as pictures, are left out.
 */
export function broughtFiles(imported: readonly ImportedFile[]): Files {
  const texts = imported.flatMap(({ path, text }) => (text === undefined ? [] : [{ path, text }]))
  const top = `${texts[0]?.path.split('/')[0]}/`
  const isOneFolder = texts.every(({ path }) => path.startsWith(top))
  const hasFolders = texts.some(({ path }) => path.includes('/'))
  const placeOf = (path: string): string => {
    if (isOneFolder) return path.slice(top.length)
    return hasFolders ? path : `${MANIFESTS_FOLDER}/${path}`
  }
  return Object.fromEntries(texts.map(({ path, text }) => [placeOf(path), text]))
}

export const downloadedFiles = (files: Files): Files => ({ ...files, [WORKFLOW_PATH]: WORKFLOW })
