/** The schema of `gitops` in `kubefold.yaml`. Each field states a fact that is otherwise guessed. */
import * as z from 'zod'
import { type GitOpsToolName, KNOWN_GITOPS_TOOLS, minorVersionIn } from '../model/versions/gitops-version.ts'
import { reject } from '../schema/problems.ts'
import { looseString } from '../schema/scalars.ts'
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
      description: `The version of ${title} that your cluster runs. Set it if the repository does not install ${title} itself. Otherwise kubefold assumes v${newest}.`,
      examples: [example],
    })
}

export const gitOps = z.strictObject({
  repositoryUrls: z
    .array(z.string().min(1))
    .nullish()
    .meta({
      description:
        'The URLs by which Flux and Argo CD refer to this repository. The remotes of your clone always count. Once you set this field, kubefold treats every other URL as another repository.',
      examples: [['https://git.example.com/shop/deploy.git']],
    }),
  revisions: z
    .array(looseString)
    .nullish()
    .meta({
      description:
        'The branches and tags whose contents are the files that you are checking. `HEAD`, `main`, `master` and `trunk` always count.',
      examples: [['production']],
    }),
  commonValues: z
    .array(filePath)
    .nullish()
    .meta({
      description:
        'An app-of-apps chart is a Helm chart that renders Argo CD Applications. List the values files of such a chart that every environment uses, before its own file. An empty list says that each values file is installed alone.',
      examples: [['charts/apps/values-common.yaml']],
    }),
  fluxVersion: versionField('flux', 'v2.7'),
  argocdVersion: versionField('argocd', 'v3.1'),
})
