export default {
  'live.title': '实时集群',
  'live.follows': '实时',
  'live.disconnected': '已断开',
  'live.reconnecting': '服务器没有响应，正在尝试重新连接…',
  'live.return': '回到现在',
  'live.behind': '落后 {s} 秒',
  'live.full': '本次会话已满，无法再接受更改。发送 POST /live/reset 可开始新的会话。',
  'live.nobody': '尚未收到请求',
  'live.talk': '{who}：{what}',
}
