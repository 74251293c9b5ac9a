/** Generates docs/lints.md from the catalogue of lints and their examples. */
import type { Lint } from './input/lint.ts'
import { FORMER_GROUP_NAMES, GROUPS, LINTS, type NamedLint } from './lints.ts'

export interface Example {
  readonly manifests: string
  /** The first finding, as `kubefold check` prints it. */
  readonly finding: string
}

const INTRODUCTION = `# Lints

<!-- Generated from engine/check/rules/lints. To update it, run: npm run update:rule-docs -->

A **lint** reports a configuration that the API server accepts, but that is likely to cause trouble, such as a PodDisruptionBudget that blocks every drain.
\`kubefold check\` prints its findings as warnings, which fail the run only with \`--fail-on\` or \`--strict\`. A broken reference is an error if
[the evidence proves it](config.md#missing-objects). The name of the lint is in brackets at the end of the finding's
first line. Look it up [below](#all-lints), or run \`kubefold explain NAME\`. All other findings belong to the [rules](rules.md).

## Turning lints on and off

Each lint has one of three defaults, which the [table of all lints](#all-lints) shows. \`kubefold check --list-lints\` prints the list too.

- **On:** its findings are ordinary warnings.
- **On, as advice:** it reports a matter of good practice, so the report sums up its findings in [one line](reports.md#advice). Turn the lint on yourself
  to see them in full.
- **Off:** it runs only if you turn it on.

To turn lints on or off, name a lint, a group of lints or \`all\`. The most specific setting wins: a lint overrides its group, and a group overrides \`all\`.
The first two examples below turn on the group \`security\` and turn off the lint \`latest-tag\`. The third turns off \`host-namespace\` for one object.

| Where | Example |
|---|---|
| On the command line | \`--lint security,latest-tag=off\` |
| In [\`kubefold.yaml\`](config.md), or in the \`spec\` of a [Check](check-file.md) | \`lints: {security: on, latest-tag: off}\` |
| In an annotation | \`ignore.kubefold/host-namespace: exports node metrics\` |

Put an \`ignore.kubefold\` annotation in the object's own \`metadata\`, not in its Pod template. Its value is your reason for ignoring the lint, and must not be empty.

Some lints have been renamed, and the former name works wherever the current one does. In JSON output, the field \`rule\` of a finding holds the current
name, and the field \`lint\` holds the former one.

## What lints do not report

Your files are rarely all that is in your cluster, so a lint stays silent if an object outside your files could make the configuration correct. A run without
warnings therefore does not prove that every reference is right.

**What kubefold made up.** To simulate your manifests, kubefold runs a [stand-in](images.md#stand-ins) in place of each image that it does not know. It may also
make up nodes, and objects that your Pods need. No lint draws a conclusion from these. For example, \`closed-target-port\` does not report a port on which a
stand-in does not listen, unless you have listed the ports of its image in an [image rule](images.md#rules).

**Objects that may exist elsewhere.** A lint does not report an object as missing if another [application](sources.md#applications) in your files has it, or if
an operator may create it. If the simulated API server rejects one of your manifests, that manifest may be the missing object. So some lints, such as
\`missing-role\`, then report an object in that namespace as missing only on further evidence, such as a misspelt name.

**Targets that may be installed separately.** Suppose that an Ingress or an HTTPRoute forwards to a Service that is not in your files. Another team may deploy
that Service. The same goes for the target of a webhook, an RBAC binding, a Prometheus monitor, an autoscaler or a Certificate, that is, for the object that
it refers to. So a lint reports the target as missing only if something suggests that it belongs in your files. These are the main signs that cause a finding:

- Your files have an object whose name or labels are almost those that the reference asks for. For example, an Ingress names the Service \`frontnd\`, and
  your files have \`frontend\`, so the lint suggests that name.
- Your files have an object with the target's name, but in another namespace or of a related kind, such as a ClusterIssuer instead of an Issuer.
- The reference is in a Helm chart, and the target's name starts with the name of the release or of the object that refers to it. The chart
  should then have rendered the target. This does not apply to a Secret, a Gateway, a ClusterIssuer or a secret store, which users supply to a chart.
- The target is a Gateway, an issuer or the workload of an autoscaler, and Flux or Argo CD deploys others of that kind from your files to the same namespace.
- The target is a Service, and your files deploy workloads to its namespace.
- You have told kubefold [everything that your cluster has](cluster.md#list-what-the-cluster-has), and the target is not in that list.

**Addresses.** An address that does not resolve, such as a host name in a variable, is reported if your files suggest which Service was meant. It is also
reported if the address points into a namespace that Flux or Argo CD deploys from your files. It is not reported if something else may create the Service. For
example, the operator of a custom resource \`db\` may create the Service \`db-primary\`, and so may a chart or a kustomization that kubefold could not render.

**The peers of a NetworkPolicy.** \`blocked-port\` and \`unknown-policy-port\` check whether a policy allows a port, but not for which clients. The Pods of those
clients, such as a Gateway or Prometheus, are rarely in your files. For an Ingress or a route, \`blocked-ingress-controller\` therefore compares names. It
accepts a peer whose namespace or labels are usual for the class, such as \`ingress-nginx\` or \`edge\`, and an \`ipBlock\` with a private range.

**Other Ingress controllers.** The lints about ingress-nginx follow its version 1.15. They skip an Ingress whose class belongs to another controller.

**Running Pods, with \`--static\`.** That flag turns off the simulation, so it skips the lints that need running Pods. It turns on a few other lints, for
problems that the simulation would have reported as errors. The entry of each such lint says "Skipped by \`--static\`" or "Runs only with \`--static\`". `

const MODES = { simulation: 'Skipped by `--static`.', static: 'Runs only with `--static`.' }

function defaultOf({ isOptional, isAdvice }: Lint): string {
  if (isOptional) return 'off'
  return isAdvice ? 'on, as advice' : 'on'
}

const escapeTags = (text: string): string => text.replaceAll('<', '\\<')

const overview = (): string =>
  [
    '## All lints',
    '',
    'Each entry has an example, followed by the finding that it causes. A `# fix:` comment shows how to correct its line.',
    '',
    '| Lint | Group | Default | What it finds |',
    '|---|---|---|---|',
    ...LINTS.map(
      ({ name, group, lint }) => `| [${name}](#${name}) | ${group} | ${defaultOf(lint)} | ${lint.description} |`,
    ),
    '',
  ].join('\n')

function section({ name, lint }: NamedLint, { manifests, finding }: Example): string {
  const facts = [
    `Default: ${defaultOf(lint)}.`,
    lint.onlyIn && MODES[lint.onlyIn],
    lint.formerName && `Former name: \`${lint.formerName}\`.`,
  ]
  return [
    `### ${name}`,
    `${lint.description} ${facts.filter(Boolean).join(' ')}`,
    `**Why it matters:** ${escapeTags(lint.why)}`,
    `**Fix:** ${escapeTags(lint.fix)}`,
    '<details><summary>Example</summary>',
    `\`\`\`yaml\n${manifests.trim()}\n\`\`\``,
    `\`\`\`text\n${finding}\n\`\`\``,
    '</details>\n',
  ].join('\n\n')
}

export function lintReference(exampleOf: (name: string) => Example): string {
  const groups = Object.keys(GROUPS).flatMap((group) => [
    `## Group: ${group}\n`,
    ...(FORMER_GROUP_NAMES[group] ? [`Former name: \`${FORMER_GROUP_NAMES[group]}\`.\n`] : []),
    ...LINTS.filter((named) => named.group === group).map((named) => section(named, exampleOf(named.name))),
  ])
  return [INTRODUCTION, overview(), ...groups].join('\n')
}
