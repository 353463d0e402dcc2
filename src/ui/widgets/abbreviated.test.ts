import { expect, it } from 'vitest'
import { abbreviated } from './abbreviated.ts'

it.each([
  [
    ['dev', 'prod'],
    ['dev', 'prod'],
  ],
  [
    ['Marathon', 'batch'],
    ['Mara', 'batc'],
  ],
  [
    ['team-a', 'team-b'],
    ['te-a', 'te-b'],
  ],
  [
    ['idle-1', 'idle-12'],
    ['id-1', 'id12'],
  ],
  [
    ['sparkling', 'sparkly'],
    ['spa1', 'spa2'],
  ],
  [
    ['支付服务', '搜索服务'],
    ['支付', '搜索'],
  ],
])('the lanes of %j are called %j on a phone', (names, short) => {
  expect(names.map((name) => abbreviated(name, names))).toEqual(short)
})
