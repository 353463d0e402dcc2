/** Made-up logs of a master and an agent, in which a launch fails because its image does not exist. */
const TASK = 'shop.5d1c7a90-e6f8-11f0-8b2e-02420a000005'
const FRAMEWORK = '7c3e9b12-40aa-4d6f-9e51-1f2b3c4d5e6f-0001'
const FAILED = `TASK_FAILED (Status UUID: 2b8f6e1a-93c4-4f7d-a0b5-6c7d8e9f0a1b) for task ${TASK} of framework ${FRAMEWORK}`

/** Texts by file name. */
export const SAMPLE_LOGS: Readonly<Record<string, string>> = {
  'sample-master.log': `\
I0101 10:00:00.104000  2101 master.cpp:100] Sending offers [ O7 ] to framework ${FRAMEWORK} (marathon)
I0101 10:00:00.131000  2101 master.cpp:100] Processing ACCEPT call for offers: [ O7 ] on agent S1 for framework ${FRAMEWORK}
I0101 10:00:00.133000  2101 master.cpp:100] Launching task ${TASK} of framework ${FRAMEWORK} (marathon) on agent S1
I0101 10:00:02.418000  2101 master.cpp:100] Status update ${FAILED} from agent S1
I0101 10:00:02.419000  2101 master.cpp:100] Forwarding status update ${FAILED}
`,
  'sample-agent.log': `\
I0101 10:00:00.136000  3307 slave.cpp:100] Got assigned task '${TASK}' for framework ${FRAMEWORK}
E0101 10:00:02.409000  3307 slave.cpp:100] Container 'c41f' for executor '${TASK}' of framework ${FRAMEWORK} failed to start: Failed to run 'docker -H unix:///var/run/docker.sock pull example/shop:2.1': exited with status 1; stderr='Error response from daemon: manifest for example/shop:2.1 not found'
I0101 10:00:02.412000  3307 slave.cpp:100] Handling status update ${FAILED} from @0.0.0.0:0
`,
}
