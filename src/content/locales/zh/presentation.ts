import type en from '../en/presentation.ts'
import type { Translation } from '../words.ts'

export default {
  name: '演示',
  notes: '备注',
  window: '备注窗口',
  blocked: '浏览器拦截了弹出窗口，备注改为显示在这里。',
  blank: '黑屏',
  blanked: '屏幕已黑。按 B 继续。',
  end: '结束演示',
  none: '这里没有备注。',
  next: '接下来',
  goal: '再按一次“下一步”即可自动完成。',
  last: '这是最后一部分。',
  elapsed: '已用时间',
  clock: '当前时间',
} satisfies Translation<typeof en>
