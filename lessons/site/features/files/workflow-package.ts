/** Finds the downloaded folders whose GitHub workflow installs kubefold from a tarball, and fetches that tarball from the site. */
import { PACKAGE_FILE } from '../../platform/package-file.ts'

const WORKFLOW = /^(?<folder>(?:.*\/)?)\.github\/workflows\/[^/]+\.ya?ml$/
const INSTALLS_PACKAGE = /\.\/kubefold-(\*|cli)\.tgz/

/** Where the archive needs a copy of the package: in the top folder of each repository with such a workflow. */
export function packagePaths(files: Readonly<Record<string, string>>): readonly string[] {
  const paths = Object.entries(files).flatMap(([path, text]) => {
    const folder = WORKFLOW.exec(path)?.groups?.folder
    return folder !== undefined && INSTALLS_PACKAGE.test(text) ? [folder + PACKAGE_FILE] : []
  })
  return [...new Set(paths)]
}

/** Resolves to undefined if the site cannot deliver it. That is so offline, because the offline copy of the site leaves it out. */
export async function fetchPackage(basePath: string): Promise<Uint8Array | undefined> {
  try {
    const response = await fetch(basePath.replace(/\/?$/, '/') + PACKAGE_FILE)
    // Some hosts answer a request for a missing file with their home page.
    if (!response.ok || response.headers.get('content-type')?.startsWith('text/html')) return undefined
    return new Uint8Array(await response.arrayBuffer())
  } catch {
    return undefined
  }
}
