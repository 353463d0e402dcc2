import type en from '../en/live.ts'
import type { Translation } from '../words.ts'

export default {
  'live.title': '实时集群',
  'live.follows': '实时',
  'live.return': '回到现在',
  'live.behind': '落后 {s} 秒',
  'live.nobody': '尚未收到请求',
  'live.talk': '{who}：{what}',
} satisfies Translation<typeof en>
