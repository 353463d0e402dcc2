export default {
  'marker.title': '标记',
  'marker.none': '还没有标记。按 m 键或用按钮在当前位置设置一个。',
  'marker.name': '{s} 秒处标记的名称',
  'marker.go': '跳转到 {name}，{s} 秒',
  'marker.remove': '移除 {name}',
  'marker.add': '在 {s} 秒处设置标记',
}
