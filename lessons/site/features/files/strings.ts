/** The texts of the Files tab and of an import, which are loaded with them. */
import { IMPORT_LIMITS } from '#shared/files/limits.ts'
import { pageLanguage } from '../../platform/language.ts'

const COUNT = IMPORT_LIMITS.count.toLocaleString('en')
const TOTAL = IMPORT_LIMITS.totalBytes / 1e6

const EN = {
  closeEditor: 'Save and close',
  atLine: 'Line {line}:',
  tooLarge: 'This file is {size} MB. The limit is 3 MB, the same as the request size limit of the API server.',
  newFile: 'New file',
  vimHint: '`i` insert · `Esc` normal mode · `:w` save · `:wq` save and quit · `:q!` quit without saving',
  fullHeight: 'Full height',
  applyIt: 'Apply',
  fileMissing: 'This command needs {names} from the lesson, which you have not saved yet.',
  vimMode: 'Vim mode',
  sampleFiles: 'Samples',
  noFiles: 'No files yet.',
  replaceFile: 'Replace my version',
  vimNotLoaded: 'Vim mode could not be downloaded, so the editor uses standard keys. Check your network connection.',
  fileDiffers: 'The lesson runs this command with a different version of {names}.',
  noProblems: 'No problems found.',
  quitEditor: 'Close without saving',
  dropHere: 'Drop files, a folder or a zip',
  dropAnywhere: 'Or drop them on the page.',
  limit: `Up to ${COUNT} files and ${TOTAL} MB of text. They stay in your browser.`,
  addFiles: 'Add files or a zip',
  addFolder: 'Add a folder',
  download: 'Download as a zip',
  downloadFailed: 'The zip could not be made. Check your connection, and try again.',
  unsaved: (name: string) => `The file ${name} has changes that are not saved. Save or discard them first.`,
  reading: 'Reading your files…',
  added: (count: number, place: string) => `Added ${count === 1 ? '1 file' : `${count} files`} to \`${place}\`.`,
  unchanged: (place: string) => `\`${place}\` already has these files.`,
  nothingAdded: 'No files were added.',
  failed: 'The files could not be read. Check your connection, and try again.',
  typeCommand: 'Type this command into the terminal',
  create: 'Create',
  notAFile: (name: string) =>
    `The file ${name} cannot be created, because its name or path is taken. Choose another name.`,
  saving: 'Saving…',
  saved: '✓ Saved',
  savesAsYouType: 'The editor saves as you type.',
  binary: 'This is a binary file, so the editor cannot show it.',
}

const ZH_CN: typeof EN = {
  closeEditor: '保存并关闭',
  atLine: '第 {line} 行：',
  tooLarge: '文件大小为 {size} MB，超出 3 MB 的上限（与 API 服务器的请求大小上限相同）。',
  newFile: '新文件',
  vimHint: '`i` 插入 · `Esc` 普通模式 · `:w` 保存 · `:wq` 保存并退出 · `:q!` 不保存退出',
  fullHeight: '占满高度',
  applyIt: '应用',
  fileMissing: '这条命令需要课程中的 {names}，你还没有保存。',
  vimMode: 'Vim 模式',
  sampleFiles: '示例',
  noFiles: '暂无文件。',
  replaceFile: '替换我的版本',
  vimNotLoaded: '无法下载 Vim 模式，编辑器将使用标准按键。请检查网络连接。',
  fileDiffers: '课程运行这条命令时，用的是另一个版本的 {names}。',
  noProblems: '未发现问题。',
  quitEditor: '放弃更改并关闭',
  dropHere: '把文件、文件夹或 zip 压缩包拖放到这里',
  dropAnywhere: '也可以直接拖放到页面上。',
  limit: `最多 ${COUNT} 个文件、${TOTAL} MB 文本。文件只保存在你的浏览器中。`,
  addFiles: '添加文件或 zip',
  addFolder: '添加文件夹',
  download: '下载为 zip',
  downloadFailed: '无法生成 zip。请检查网络连接后重试。',
  unsaved: (name) => `文件 ${name} 有尚未保存的修改。请先保存或放弃。`,
  reading: '正在读取文件…',
  added: (count, place) => `已将 ${count} 个文件添加到 \`${place}\`。`,
  unchanged: (place) => `\`${place}\` 中已经有这些文件。`,
  nothingAdded: '没有添加任何文件。',
  failed: '无法读取文件。请检查网络连接后重试。',
  typeCommand: '把这条命令输入终端',
  create: '创建',
  notAFile: (name) => `无法创建文件 ${name}，因为它的名称或路径已被占用。请换一个名称。`,
  saving: '正在保存…',
  saved: '✓ 已保存',
  savesAsYouType: '编辑器会在你输入时自动保存。',
  binary: '这是二进制文件，编辑器无法显示。',
}

const STRINGS = { en: EN, 'zh-cn': ZH_CN } as const

export const fileStrings = (): typeof EN => STRINGS[pageLanguage()]
