# Three nodes on one machine: docker compose -f deploy/compose.yaml up --build --wait
name: akka-kv

x-ring: &ring
  # The founders. A later node gets KV_JOIN instead.
  KV_PEERS: kv1:4053,kv2:4053,kv3:4053
  KV_DEFAULT_FROM: "3"

x-node: &node
  build:
    context: ..
    dockerfile: deploy/Dockerfile
  restart: unless-stopped
  stop_grace_period: 30s
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 1g
  ulimits:
    nofile: 65536
  # Readiness, for --wait and depends_on. Compose does not restart an unhealthy container.
  healthcheck:
    test: [CMD-SHELL, "curl -fsS --noproxy '*' http://127.0.0.1:8080/health/ready || exit 1"]
    interval: 5s
    start_period: 5m

# There is no authentication, so the ports are published on loopback only.
services:
  kv1:
    <<: *node
    environment:
      <<: *ring
      KV_HOST: kv1
    ports: ["127.0.0.1:8080:8080"]
    volumes: ["kv1:/var/lib/akka-kv"]
  kv2:
    <<: *node
    environment:
      <<: *ring
      KV_HOST: kv2
    ports: ["127.0.0.1:8081:8080"]
    volumes: ["kv2:/var/lib/akka-kv"]
  kv3:
    <<: *node
    environment:
      <<: *ring
      KV_HOST: kv3
    ports: ["127.0.0.1:8082:8080"]
    volumes: ["kv3:/var/lib/akka-kv"]

volumes:
  kv1:
  kv2:
  kv3:
