import type en from '../en/share.ts'
import type { Translation } from '../words.ts'

export default {
  long: '这个 Mermaid 文件有 {length} 个字符。Mermaid 默认最多绘制 {most} 个，除非显示它的页面调高 maxTextSize。降低深度可以缩短文件。',
  copyWindows: '复制（Windows 命令提示符）',
  'share.title': '分享此刻',
  'share.link': '链接',
  'share.length': '{count} 个字符',
  'share.holds': '链接包含场景和你的操作、此刻以及你的视图。它不会发送到服务器。',
  'share.copy': '复制链接',
  'share.embed': '嵌入',
  'share.copyEmbed': '复制嵌入代码',
  'share.qr': '链接的二维码',
  'share.file': '把场景保存为文件',
  'share.lines': '把运行保存为 JSON Lines',
  'share.tooLarge': '此场景太大，放不进链接。请保存为文件。',
  'share.none': '正在生成链接…',
  'share.picture': '图片',
  'share.svg': '把可见区域保存为 SVG',
  'share.png': '把可见区域保存为 PNG',
  'share.files': '文件',
  'share.mermaid': '保存为 Mermaid',
  'share.plantuml': '保存为 PlantUML',
  'share.filesNote': 'Mermaid 和 PlantUML 包含到此刻为止、当前深度的消息。',
  'share.curl': '用 curl 命令提交应用',
  'share.curlApp': '应用',
  'share.copyCurl': '复制命令',
} satisfies Translation<typeof en>
