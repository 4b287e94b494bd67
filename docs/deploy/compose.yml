# Three nodes in containers of one machine, which only this machine reaches:
#   docker compose -f docs/deploy/compose.yml up --build
# On three machines, give each its own node, and the same secrets, members and token to all.
name: lockstep

x-node: &node
  image: lockstep
  depends_on: { secrets: { condition: service_completed_successfully } }
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  restart: unless-stopped
  stop_grace_period: 30s

services:
  secrets:
    build: { context: ../.., dockerfile: docs/deploy/Dockerfile }
    image: lockstep
    entrypoint: node apps/cli/dist/main.js --data /secrets init
    command: []
    volumes: ["secrets:/secrets"]
    healthcheck: { disable: true }
  node-1:
    <<: *node
    command: --node 1 --members 1=node-1,2=node-2,3=node-3 --init 1 --secrets /secrets --forward --production
    ports: ["127.0.0.1:8080:8080"]
    volumes: ["secrets:/secrets:ro", "data-1:/data"]
  node-2:
    <<: *node
    command: --node 2 --members 1=node-1,2=node-2,3=node-3 --init 1 --secrets /secrets --forward --production
    ports: ["127.0.0.1:8081:8080"]
    volumes: ["secrets:/secrets:ro", "data-2:/data"]
  node-3:
    <<: *node
    command: --node 3 --members 1=node-1,2=node-2,3=node-3 --init 1 --secrets /secrets --forward --production
    ports: ["127.0.0.1:8082:8080"]
    volumes: ["secrets:/secrets:ro", "data-3:/data"]

volumes: { secrets: {}, data-1: {}, data-2: {}, data-3: {} }
