/** `kubefold version` prints the versions of kubefold and of the simulated Kubernetes. */
import { LATEST } from '../../engine/images/registry/releases.ts'
import manifest from '../../package.json' with { type: 'json' }
import { EXIT, type Subcommand } from '../arguments/command.ts'

export const version: Subcommand = {
  name: 'version',
  usage: '[flags]',
  summary: 'Prints the version of kubefold and the version of Kubernetes that it simulates.',
  flags: { json: { help: 'Print the versions as JSON.' } },
  run: (args) => {
    const json = JSON.stringify({ kubefold: manifest.version, kubernetes: LATEST }, null, 2)
    console.log(args.isSet('json') ? json : `kubefold ${manifest.version} (simulates Kubernetes ${LATEST})`)
    return EXIT.ok
  },
}
