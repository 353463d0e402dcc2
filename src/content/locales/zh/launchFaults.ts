export default {
  ofApp: '某个应用',
  onAgent: '某个代理节点',
  fromNow: '此后的每次启动',
  'step.pull': '镜像拉取失败',
  'step.fetch': '文件下载失败',
  'step.start': '容器无法启动',
  'step.register': '执行器始终不注册',
  'step.exit': '进程以退出码 1 退出',
  'step.memory': '进程内存超限',
  alreadyFails: '这一步已经会失败',
  noImage: '该应用没有镜像',
  noUris: '该应用不下载文件',
}
