apiVersion: v2
name: akka-kv
description: A leaderless, replicated key-value store over HTTP
type: application
version: 0.3.0
kubeVersion: ">=1.25.0-0"
