/** What BCS adds to each taskgroup for its executor. Source: bk-bcs, CPUS_PER_EXECUTOR. */
export const EXECUTOR_RESOURCES = 'cpus:0.01;mem:64;disk:64'
