module akka.kv/client

go 1.26
