export default {
  'beside.title': '更多视图',
  'beside.close': '关闭此视图',
}
