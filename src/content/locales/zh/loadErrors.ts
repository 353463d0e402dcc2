import type en from '../en/loadErrors.ts'
import type { Translation } from '../words.ts'

export default {
  fresh: '有新版本：请重新加载。当前时刻会保留。',
  away: '没有网络，页面的这一部分尚未加载。网络恢复后请重新加载：当前时刻会保留。',
  file: '浏览器不能从文件运行此页面。请用服务器提供它所在的文件夹，例如：npx mesoscope',
  slow: '页面加载时间过长。请重新加载，或继续等待。',
  old: '此浏览器版本过低，页面的部分功能无法使用。请使用 Chrome 或 Edge 114、Firefox 125、Safari 17 或更新版本。',
  reload: '重新加载',
} satisfies Translation<typeof en>
