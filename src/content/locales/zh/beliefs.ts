export default {
  'belief.master': '管理节点',
  'belief.more': '{who}仍认为有 {count} 个',
  'belief.fewer': '{who}认为只有 {count} 个',
  'belief.none': '{who}认为一个也没有',
  'belief.past.more': '{who}当时仍认为有 {count} 个',
  'belief.past.fewer': '{who}当时认为只有 {count} 个',
  'belief.past.none': '{who}当时认为一个也没有',
  'belief.sentence': '{clause}。',
}
