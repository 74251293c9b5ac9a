/** The schema of `gitops` in `kubefold.yaml`. Each field states a fact that is otherwise guessed. */
import * as z from 'zod'
import { type GitOpsToolName, KNOWN_GITOPS_TOOLS, minorVersionIn } from '../../model/gitops-version.ts'
import { reject } from '../../schema/problems.ts'
import { looseString } from '../../schema/scalars.ts'
import { filePath } from './sources-schema.ts'

function versionField(tool: GitOpsToolName, example: string) {
  const { title, newest } = KNOWN_GITOPS_TOOLS[tool]
  return looseString
    .transform(
      (text, context) =>
        minorVersionIn(text) ??
        reject(context, `"${text}" is not a version of ${title}`, `Write a version such as ${example}.`),
    )
    .nullish()
    .meta({
      description: `The version of ${title}, if the repository does not install it. By default, v${newest} is assumed.`,
      examples: [example],
    })
}

export const gitOps = z.strictObject({
  repositoryUrls: z
    .array(z.string().min(1))
    .nullish()
    .meta({
      description:
        'The URLs by which Flux and Argo CD name this repository, besides the remotes of the clone. Every other URL is then another repository.',
      examples: [['https://git.example.com/shop/deploy.git']],
    }),
  revisions: z
    .array(looseString)
    .nullish()
    .meta({
      description: 'The branches and tags that the work tree stands for, besides `HEAD`, `main`, `master` and `trunk`.',
      examples: [['production']],
    }),
  commonValues: z
    .array(filePath)
    .nullish()
    .meta({
      description:
        'The values files of app-of-apps charts that apply first in every environment. With an empty list, each values file is installed alone.',
      examples: [['charts/apps/values-common.yaml']],
    }),
  fluxVersion: versionField('flux', 'v2.7'),
  argocdVersion: versionField('argocd', 'v3.1'),
})
