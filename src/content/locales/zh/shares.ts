import type en from '../en/shares.ts'
import type { Translation } from '../words.ts'

export default {
  'shares.title': '主导份额',
  'shares.next': '最低者优先：{name}',
  'shares.offered': '未答复的邀约也计入份额',
  'resource.cpus': 'CPU',
  'resource.mem': '内存',
  'resource.gpus': 'GPU',
} satisfies Translation<typeof en>
