import type en from '../en/gallery.ts'
import type { Translation } from '../words.ts'

export default {
  'gallery.title': '事故案例',
  'gallery.note': 'Mesos 和 Marathon 用户真实遇到的事故，用能重现它们的最小运行来讲述。',
  'gallery.shows': '看看发生了什么',
  'gallery.cures': '看看如何解决',
  'gallery.look': '原因与解决办法',
  'gallery.cure': '解决办法',
  'gallery.source': '来源',
  'gallery.preparing': '正在准备此运行…',
} satisfies Translation<typeof en>
