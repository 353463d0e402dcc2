export default {
  fresh: '有新版本：请重新加载。当前时刻会保留。',
  away: '没有网络，页面的这一部分尚未加载。网络恢复后请重新加载：当前时刻会保留。',
  file: '浏览器不能从文件运行此页面。请改为打开 mesoscope.html，或用服务器提供它所在的文件夹，例如：npx mesoscope',
  blocked:
    '这个 Mesoscope 文件需要 JavaScript，但这里禁止运行脚本。在电脑上，请下载文件，再用浏览器打开。在 iPhone 或 iPad 上，请向发送者索取已部署页面的链接。',
  truncated:
    '这个 Mesoscope 文件不完整或已损坏。请重新下载，或请发送者再发一份。制作副本时请使用“分享 › 保存为网页”，不要使用浏览器的保存功能。',
  slow: '页面加载时间过长。请重新加载，或继续等待。',
  old: '此浏览器版本过低，页面的部分功能无法使用。请使用 Chrome 或 Edge 117、Firefox 125、Safari 17 或更新版本。',
  reload: '重新加载',
}
