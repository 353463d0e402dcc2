import type en from '../en/machine.ts'
import type { Translation } from '../words.ts'

export default {
  'machine.choose': '状态机',
  'machine.gone': '此刻它没有状态。',
  'machine.unknown': '模拟器没有它的状态图。',
  'machine.now': '当前状态：{state}',
  'machine.next': '可能的状态转移',
  'machine.nothing': '无：这是终态。',
  'machine.stays': '保持不变',
  'machine.guard': '条件 {guard}',
  'machine.after': '{delay} 之后',
  'machine.always': '立即',
  'machine.done': '完成时',
  'machine.last': '上一次：{event}，在 {s} 秒',
  'machine.ended': '它已结束。',
  'machine.chart': '{name} 的状态图，{count} 个状态，{now}',
} satisfies Translation<typeof en>
