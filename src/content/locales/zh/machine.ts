import type en from '../en/machine.ts'
import type { Translation } from '../words.ts'

export default {
  'machine.choose': '状态机',
  'machine.gone': '此刻它没有状态。',
  'machine.unknown': '模拟器没有它的状态图。',
  'machine.now': '当前状态：{state}',
  'machine.next': '可能的状态转移',
  'machine.nothing': '无：这是终态。',
  'machine.guard': '条件 {guard}',
  'machine.after': '{delay} 之后',
  'machine.always': '立即',
  'machine.done': '完成时',
  'machine.last': '上一次：{event}，在 {s} 秒',
  'machine.ended': '它已结束。',
  'machine.chart': '{name} 的状态图，{count} 个状态，{now}',
  'machine.follow': '跟随运行',
  'machine.following': '跟随运行：{name}',
  'machine.keptBy': '{name}（{owner}）',
  'machine.settled': '没有事件会使它离开当前状态。',
  'machine.staying': '{count} 个不改变状态的事件',
  'machine.copy': '复制为 XState',
  'machine.copied': '已复制，可传给 createMachine()。守卫和动作只含名称。',
  'machine.notCopied': '浏览器不允许复制。',
} satisfies Translation<typeof en>
