import type en from '../en/units.ts'
import type { Translation } from '../words.ts'

export default {
  'unit.ms': '{n} 毫秒',
  'unit.s': '{n} 秒',
  'unit.min': '{n} 分钟',
} satisfies Translation<typeof en>
