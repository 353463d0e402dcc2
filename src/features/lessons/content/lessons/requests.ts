/** The requests to Marathon that the built-in lessons show. */
import type { LessonRequest } from '#model/lesson/document.ts'

/** The launch queue, with the reasons for which each agent's last offer was declined. */
export function getQueue(...fields: string[]): LessonRequest {
  return { path: '/v2/queue', query: { embed: 'lastUnusedOffers' }, fields: fields.map((field) => `queue.${field}`) }
}

export function getApp(id: string, ...fields: string[]): LessonRequest {
  return { path: `/v2/apps${id}`, fields: fields.map((field) => `app.${field}`) }
}

export const GET_DEPLOYMENTS: LessonRequest = {
  path: '/v2/deployments',
  fields: ['id', 'affectedApps', 'currentActions.action'],
}

export const DECLINE_REASONS = getQueue('app.id', 'lastUnusedOffers.offer.hostname', 'lastUnusedOffers.reason')
