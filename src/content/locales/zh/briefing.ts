import type en from '../en/briefing.ts'
import type { Translation } from '../words.ts'

export default {
  more: '添加标题、说明或问题',
  title: '标题',
  note: '说明',
  question: '问题',
  questionHint: '打开链接时提问；如果链接会播放，则在停下时提问。',
  until: '从此刻播放到',
  still: '不播放：停在此刻',
  moment: '{s} 秒：{name}',
  bare: '只显示时序图，不显示面板',
  card: '链接附带的说明',
  from: '来自链接的分享者',
  play: '播放',
  goOn: '继续播放',
  again: '重播',
  close: '关闭说明',
} satisfies Translation<typeof en>
