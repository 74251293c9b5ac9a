import { expect, test } from 'vitest'
import { checkFiles, findingsText } from '../helpers/check-files.ts'

const broker = (name, storage) =>
  `apiVersion: rabbitmq.com/v1beta1\nkind: RabbitmqCluster\nmetadata: {name: ${name}}\nspec: {persistence: {storage: ${storage}}}\n`

const chart = (folder, template) => ({
  [`${folder}/Chart.yaml`]: 'apiVersion: v2\nname: queue\nversion: 1.0.0\n',
  [`${folder}/templates/broker.yaml`]: template,
})

test.each([
  ['10Gi', true],
  ['0', false],
  ['0Gi', false],
])('renaming a RabbitmqCluster with storage %s loses data: %s', async (storage, losesData) => {
  const files = { ...chart('old', broker('one', storage)), ...chart('new', broker('two', storage)) }
  expect(findingsText(await checkFiles(files, 'new', '--base=old'), 'data-loss') !== '').toBe(losesData)
})
