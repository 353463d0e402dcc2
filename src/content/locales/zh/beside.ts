export default {
  'beside.title': '更多视图',
  'beside.close': '关闭此视图',
  'beside.shrink': '同时显示时序图',
  'beside.enlarge': '放大此视图',
}
