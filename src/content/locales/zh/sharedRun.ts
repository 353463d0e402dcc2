export default {
  title: '他人分享的 Mesos 集群模拟运行',
  note: '分享者留言：',
  watch: '观看事情的经过',
  close: '关闭此介绍',
}
