# Three nodes on one machine: docker compose -f deploy/compose.yaml up --build --wait
# KV_SECURE_DIR, the full path of a folder from `akka-kv secure init`, turns on TLS and API keys: docs/operate/containers.md.
name: akka-kv

x-ring: &ring
  # The founders. A later node gets KV_JOIN instead.
  KV_PEERS: kv1:4053,kv2:4053,kv3:4053
  KV_DEFAULT_FROM: "3"
  # .NET optimizes busy code at once, so a restarted node is fast sooner.
  DOTNET_TC_CallCountingDelayMs: "0"
  # Up to 48 MiB between two garbage collections. Remove it if mem_limit is below 1g.
  DOTNET_GCGen0MaxBudget: "0x3000000"
  # The ports are published only to loopback. KV_SECURE overrides this.
  KV_INSECURE: "on"
  KV_SECURE: ${KV_SECURE_DIR:+/etc/akka-kv/secure}
  KV_CA: ${KV_SECURE_DIR:+/etc/akka-kv/secure/ca.pem}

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

# Each node mounts only its own secure folder, without the CA's key. Without KV_SECURE_DIR that mount is an
# empty volume, HTTPS takes no fixed port, and anyone who connects has full access: hence loopback only.
services:
  kv1:
    <<: *node
    environment:
      <<: *ring
      KV_HOST: kv1
    ports: ["127.0.0.1:8080:8080", "127.0.0.1:${KV_SECURE_DIR:+8443}:8443"]
    volumes:
      - kv1:/var/lib/akka-kv
      - ${KV_SECURE_DIR:+$KV_SECURE_DIR/kv1:}/etc/akka-kv/secure${KV_SECURE_DIR:+:ro}
  kv2:
    <<: *node
    environment:
      <<: *ring
      KV_HOST: kv2
    ports: ["127.0.0.1:8081:8080", "127.0.0.1:${KV_SECURE_DIR:+8444}:8443"]
    volumes:
      - kv2:/var/lib/akka-kv
      - ${KV_SECURE_DIR:+$KV_SECURE_DIR/kv2:}/etc/akka-kv/secure${KV_SECURE_DIR:+:ro}
  kv3:
    <<: *node
    environment:
      <<: *ring
      KV_HOST: kv3
    ports: ["127.0.0.1:8082:8080", "127.0.0.1:${KV_SECURE_DIR:+8445}:8443"]
    volumes:
      - kv3:/var/lib/akka-kv
      - ${KV_SECURE_DIR:+$KV_SECURE_DIR/kv3:}/etc/akka-kv/secure${KV_SECURE_DIR:+:ro}

volumes:
  kv1:
  kv2:
  kv3:
