/** The texts of the promise about the learner's own application. */
import { counted } from '#engine/std/plural.ts'

const EN = {
  title: 'Your own application',
  invitation: 'Bring your manifests, a kustomization or a Helm chart. If you have none today, take the template.',
  dropHere:
    'Drop a folder, files or a zip here. Nothing is uploaded, but this browser stores the manifests, and an export of your progress contains them. So remove real passwords first.',
  chooseFolder: 'Choose a folder',
  chooseFiles: 'Choose files',
  template: 'Take the template',
  reading: 'Reading the files…',
  unreadable: (reason: string) => `The files could not be read: ${reason}`,
  chooseService: 'Choose the Service that must keep answering.',
  noService:
    'These files have no Service with a TCP port whose `selector` matches the Pods of a Deployment, a StatefulSet or a DaemonSet. Correct them and bring them again, or take the template.',
  moreProblems: (count: number) => `The files have ${counted(count, 'more error')}.`,
  replaces: 'Choosing a Service replaces the files that you have here.',
  back: 'Back',
  writing: (service: string) => `Writing a Check for \`${service}\`…`,
  checkTitle: 'Your promise, as a Check',
  readCheck:
    'The promise is under `expect`. Read the file, change what does not fit, and then attack your application.',
  deploying: 'Deploying your manifests…',
  cannotRun: 'The Check cannot run with these manifests.',
  needsExpectation: 'The Check promises nothing. Add an entry under "expect".',
  needsExhaustive:
    'A promise must hold in every case within a bound. Give the Check "faults" with "search: exhaustive".',
  editCheck: 'Edit the Check',
  otherFiles: 'Use other files',
  download: 'Take it home',
}

const ZH_CN: typeof EN = {
  title: '你自己的应用',
  invitation: '请提供你的清单、kustomization 或 Helm Chart。如果手头没有，可以使用模板。',
  dropHere:
    '把文件夹、文件或 zip 拖放到这里。文件不会上传，但清单会保存在这个浏览器里，导出的学习进度也包含它们，所以请先去掉真实的密码。',
  chooseFolder: '选择文件夹',
  chooseFiles: '选择文件',
  template: '使用模板',
  reading: '正在读取文件……',
  unreadable: (reason) => `无法读取这些文件：${reason}`,
  chooseService: '请选择必须始终有响应的 Service。',
  noService:
    '这些文件中，没有哪个带 TCP 端口的 Service 的 `selector` 能匹配 Deployment、StatefulSet 或 DaemonSet 的 Pod。请修改后重新提供，或者使用模板。',
  moreProblems: (count) => `这些文件还有 ${count} 个错误。`,
  replaces: '选择 Service 后，这里现有的文件会被替换。',
  back: '返回',
  writing: (service) => `正在为 \`${service}\` 编写 Check……`,
  checkTitle: '写成 Check 的承诺',
  readCheck: '承诺写在 `expect` 下面。请阅读这个文件，修改不合适的地方，然后攻击你的应用。',
  deploying: '正在部署你的清单……',
  cannotRun: '这个 Check 无法在这些清单上运行。',
  needsExpectation: '这个 Check 没有任何承诺。请在 expect 下添加一项。',
  needsExhaustive: '承诺必须在限定范围内的每种情况下都成立。请为 Check 添加 faults，并设置 search: exhaustive。',
  editCheck: '编辑 Check',
  otherFiles: '换用其他文件',
  download: '下载带走',
}

export const OWN_STRINGS = { en: EN, 'zh-cn': ZH_CN } as const
