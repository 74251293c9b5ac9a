/** The schema of `gitops` in `kubefold.yaml`. Each field states a fact that is otherwise guessed. */
import { z } from 'zod'
import { looseString } from '../schema/scalars.ts'
import { filePath } from './sources-schema.ts'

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
})
