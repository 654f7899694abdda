namespace KvHttp.Queries;

/// <summary>Sets of the parameters of an <see cref="EntityQuery"/>. Each single flag is named as in a query.</summary>
[Flags]
internal enum EntityParameters
{
    Id = 1,
    Ack = 2,
    From = 4,
    Replicas = 8,
    Ttl = 16,
    Timeout = 32,
    KeepExpiry = 64,
    Add = 128,
    By = 256,
    Min = 512,
    Max = 1024,

    /// <summary>A batch reads this one itself.</summary>
    Encoding = 2048,

    OfGetOrDelete = Id | Ack | From | Replicas | Timeout,
    OfPut = OfGetOrDelete | Ttl | KeepExpiry,
    OfPatch = OfGetOrDelete | Ttl | Add | By | Min | Max,

    /// <summary>Also those of a transaction.</summary>
    OfBatch = Ack | From | Replicas | Timeout | Encoding,
}
