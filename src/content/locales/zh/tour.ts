import type en from '../en/tour.ts'
import type { Translation } from '../words.ts'

export default {
  name: '页面导览',
  start: '带我看看',
  play: '播放十二个步骤',
  submit: '提交你的第一个应用',
  next: '下一步',
  back: '上一步',
  skip: '跳过导览',
  done: '完成',
  offer: '第一次来？',
  no: '不用了',
  stop: '第 {n} 步，共 {of} 步',
  'title.what': '看集群如何启动你的应用',
  'text.what': '浏览器里正在模拟一个完整的 DC/OS 集群，每条消息都看得到。这不是录像：你的每个操作都会改变后面的运行。',
  'title.play': '播放、单步、后退',
  'text.play':
    '空格键播放和暂停，左右方向键前进或后退一个事件。拖动进度条可以到运行中的任何一刻。时间被放慢了，毫秒也看得清。',
  'title.lanes': '泳道与箭头',
  'text.lanes':
    '每条泳道是集群的一个组件，名字下面是它的当前状态。时间自上而下；箭头是消息，斜率表示延迟。点击箭头可以查看内容。',
  'title.offers': '邀约与过滤器',
  'text.offers':
    '管理节点旁带斜纹的竖条是尚未答复的邀约。带倒计时的虚线竖条是过滤器：拒绝之后，这些资源在到期前不会再提供给该框架。',
  'title.act': '动手操作',
  'text.act': '在当前时刻提交应用、让组件崩溃、切断链路或丢弃消息。修改过去会创建一个分支，原来的运行不会丢失。',
  'title.why': '为什么？',
  'text.why':
    '你的应用列在这里。应用等待时，“为什么？”会说明哪项检查拒绝了哪份邀约、哪些过滤器在起作用，以及怎样才能启动。',
  'title.share': '分享这一刻',
  'text.share':
    '地址栏中包含场景、你的改动和这一刻：任何人打开它都会看到同样的运行。“学习”中的课程会带你了解全部内容。',
} satisfies Translation<typeof en>
