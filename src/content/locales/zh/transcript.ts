import type en from '../en/transcript.ts'
import type { Translation } from '../words.ts'

export default {
  'transcript.title': '记录',
  'transcript.event': '事件',
  'transcript.time': '时间',
  'transcript.from': '发送方',
  'transcript.to': '接收方',
  'transcript.message': '消息',
  'transcript.arrives': '到达',
  'transcript.sentence': '发生了什么',
  'transcript.lost': '{when} 丢失',
  'transcript.empty': '还没有发生任何事。',
  'transcript.count': { other: '{count} 行' },
  'transcript.copy.markdown': '复制为 Markdown',
  'transcript.copy.text': '复制为文本',
  'transcript.copy.mermaid': '复制为 Mermaid',
  'transcript.copied': '已复制',
} satisfies Translation<typeof en>
