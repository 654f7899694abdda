module history

go 1.26

require akka.kv/client v0.0.0

replace akka.kv/client => ../../../../clients/go
