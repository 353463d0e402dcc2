import type en from '../en/scenarioDialog.ts'
import type { Translation } from '../words.ts'

export default {
  'scenarioDialog.title': '场景',
  'scenarioDialog.seed': '种子',
  'scenarioDialog.seedNote': '换一个种子，同一场景就有另一种运行：延迟不同，顺序不同。',
  'scenarioDialog.branch': '此分支的名称',
  'scenarioDialog.json': '场景的 JSON',
  'scenarioDialog.file': '打开文件…',
  'scenarioDialog.open': '作为新的运行打开',
  'scenarioDialog.save': '保存',
  'scenarioDialog.run': '用此种子运行',
  'scenarioDialog.errors': '{count} 处错误',
} satisfies Translation<typeof en>
