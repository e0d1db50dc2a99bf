# Three agents on one host. See docs/deploying.md.
name: gossipod

x-agent: &agent
  image: gossipod
  pull_policy: never
  command:
    - agent
    - -retry-join=agent-1,agent-2,agent-3
    - -retry-interval=2s
    - -snapshot=/var/lib/gossipod/snapshot
    - -keyring-file=/var/lib/gossipod/keyring
    - -require-key
    - -http-addr=7374
  environment:
    GOSSIPOD_KEY: ${GOSSIPOD_KEY:?set it to the output of gossipod keygen}
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  restart: unless-stopped
  # Time to leave the cluster and to finish event handlers.
  stop_grace_period: 30s
  healthcheck:
    # The image has no curl.
    test:
      - CMD
      - bash
      - -c
      - >-
        exec 3<>/dev/tcp/127.0.0.1/7374 &&
        printf 'GET /readyz HTTP/1.0\r\n\r\n' >&3 && head -n 1 <&3 | grep ' 200 '
    interval: 5s
    timeout: 3s
    start_period: 30s

services:
  agent-1:
    <<: *agent
    hostname: agent-1
    volumes: ["agent-1:/var/lib/gossipod"]
  agent-2:
    <<: *agent
    hostname: agent-2
    volumes: ["agent-2:/var/lib/gossipod"]
  agent-3:
    <<: *agent
    hostname: agent-3
    volumes: ["agent-3:/var/lib/gossipod"]

volumes:
  agent-1:
  agent-2:
  agent-3:
