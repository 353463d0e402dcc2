import { expect, it } from 'vitest'
import { appOfId, ownerOfTaskId } from './taskOwner.ts'

const UUID = '0c3a5f1e-7b2d-11ee-8f00-0242ac120002'
const TIME = '1767225605000000000'

it.each([
  [`shop_web.instance-${UUID}._app.2`, '/shop/web'],
  [`web.v2.instance-${UUID}._app.1`, '/web.v2'],
  [`web.v2.${UUID}`, '/web.v2'],
  [`web.instance-${UUID}`, '/web'],
  [`pair.instance-${UUID}.main.1`, '/pair'],
  [`instance-pair.${UUID}`, '/pair'],
  [`${TIME}.1.0.game.prod.10001`, 'game'],
  [`0.game.prod.10001.${TIME}`, 'game'],
  ['job-3', null],
])('%s belongs to %s', (id, app) => {
  expect(appOfId(id)).toBe(app)
})

it('a task of a batch framework has no app, whatever its id looks like', () => {
  expect(ownerOfTaskId(`web.${UUID}`, 'batch')).toBeNull()
})
