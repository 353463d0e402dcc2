const UUID = /([0-9a-f]{8})-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}/g
const LABELS = /\{marathon_framework_id:[^,}]*,marathon_task_id:([^}]*)\}/g

/**
 * Resources with shortened ids of reservations and volumes:
 * `disk(prod){db.instance-5c728edb}[db#data#7f26e1c4:data]:10`.
 */
export function abbreviateResourceIds(resources: string): string {
  return resources.replace(LABELS, '{$1}').replace(UUID, '$1')
}
