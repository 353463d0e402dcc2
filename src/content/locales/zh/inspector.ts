import type en from '../en/inspector.ts'
import type { Translation } from '../words.ts'

export default {
  'inspector.empty': '还没有消息。开始播放，或选择一条消息，查看它的内容和原因。',
  'inspector.unselect': '取消选择',
  'inspector.way': '{from} → {to}',
  'inspector.sent': '发出 {s}',
  'inspector.arrived': '到达 {s}',
  'inspector.lostAt': '丢失 {s}',
  'inspector.since': '自 {s} 秒起',
  'inspector.machines': '状态机',
  'inspector.books': '跟踪的对象',
  'inspector.history': '历史',
  'inspector.event': '触发事件',
  'inspector.fields': '字段',
  'inspector.copy': '复制',
  'inspector.copied': '已复制',
  'receipt.title': '源码出处',
  'receipt.exact': '与源码一致',
  'receipt.simplified': '有简化',
} satisfies Translation<typeof en>
