import type en from '../en/capacity.ts'
import type { Translation } from '../words.ts'

export default {
  cpus: 'CPU',
  mem: '内存',
  gpus: 'GPU',
  amountMB: '{n} MB',
  amountGB: '{n} GB',
  free: '空闲 {amount}',
  ofAll: '共 {amount}',
  noRoom: '{app} 要 {what}，哪个代理节点都不够',
  used: '{framework} 使用 {amount}',
  offered: '正在向 {framework} 发出邀约：{amount}',
  reserved: '为某个角色预留：{amount}',
  stranded: '空闲，但不够等待中的应用使用：{amount}',
  'capacity.title': '容量',
  'capacity.none': '还没有代理节点注册。',
  'capacity.offered': '已邀约',
  'capacity.reserved': '已预留',
  'capacity.stranded': '不够等待中的应用使用',
  'capacity.of': '{used} / {total}',
  'capacity.ofMB': '{used} / {total} MB',
  'capacity.ofGB': '{used} / {total} GB',
  'capacity.more': '另有 {count} 个代理节点',
} satisfies Translation<typeof en>
