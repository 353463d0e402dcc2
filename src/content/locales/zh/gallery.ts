import type en from '../en/gallery.ts'
import type { Translation } from '../words.ts'

export default {
  'gallery.title': '事故案例',
  'gallery.note': 'Mesos 和 Marathon 的真实事故，每个都精简为能复现它的最小运行。',
  'gallery.shows': '看看发生了什么',
  'gallery.cures': '看看如何解决',
  'gallery.look': '根因与解决办法',
  'gallery.cure': '解决办法',
  'gallery.source': '来源',
  'gallery.preparing': '正在准备此运行…',
} satisfies Translation<typeof en>
