export default {
  'runs.none': '还没有保存任何运行。一旦你做了改动、标记了时刻或打开了自己的场景，运行就会出现在这里。',
  'runs.note': '这些运行保存在此浏览器中，包括各自的分支、标记和草稿。',
  'runs.notStored':
    '浏览器存储被禁用或已满，新的运行和修改只保留到关闭或重新加载页面为止。要保留运行，请使用“分享 › 保存为网页”。',
  'runs.inMemory': '本文件中的运行只保留到关闭或重新加载为止。如需保留，请使用“分享 › 保存为网页”。',
  'runs.actions': '{count} 个操作',
  'runs.size': '{count} 个分支',
  'runs.markers': '{count} 个标记',
  'runs.open': '当前打开',
  'runs.delete': '删除 {name}',
  'runs.delete.question': '删除“{name}”？此操作无法撤销。',
  'runs.delete.failed': '浏览器拒绝删除该运行。如需删除，请在浏览器中清除本站的数据。',
  'runs.delete.confirm': '删除',
}
