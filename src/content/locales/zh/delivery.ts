import type en from '../en/delivery.ts'
import type { Translation } from '../words.ts'

export default {
  title: '修改送达时间',
  message: '{name}，在 {s} 秒发出。',
  now: '它在 {s} 秒送达，用时 {span}。',
  lost: '这条消息已在途中丢失，无法修改送达时间。',
  gone: '这条消息已不存在。',
  at: '送达时间（秒）',
  delay: '延迟（毫秒）',
  hint: '这条消息可能先于更早发出的消息到达。原来的运行会保留为分支。',
  early: '送达时间不能早于发出时间 {s} 秒。',
  number: '请输入时间，例如 {s}。',
  same: '送达时间没有变化。',
  do: '应用更改',
  drag: '在 {s} 秒送达，发出后 {span}',
  late: '+{span}',
  soon: '−{span}',
  branch: '{name} 在 {s} 秒送达',
} satisfies Translation<typeof en>
