namespace KvCommands.Bulk.Formats;

/// <summary>The formats that import reads. Export writes the first two.</summary>
internal enum FileFormat
{
    Jsonl,
    Csv,
    Etcd,
    Consul,
}
