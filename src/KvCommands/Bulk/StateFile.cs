namespace KvCommands.Bulk;

/// <summary>Records how far a bulk command has come, for <c>--resume</c>.</summary>
internal sealed class StateFile<T>(string path, TimeProvider time)
    where T : class
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    private long? _savedAt;

    public string Path { get; } = System.IO.Path.GetFullPath(path);

    public bool IsDue => _savedAt is not { } last || time.GetElapsedTime(last) >= Interval;

    public bool Exists => File.Exists(Path);

    /// <returns>Null if there is no such file.</returns>
    /// <exception cref="CommandFailure">The file holds something else, so it must not be replaced either.</exception>
    public T? Load()
    {
        if (!Exists)
            return null;
        try
        {
            using var file = File.OpenRead(Path);
            return JsonSerializer.Deserialize<T>(file, Json) ?? throw new JsonException("It is null.");
        }
        catch (JsonException e)
        {
            throw new CommandFailure(
                ExitCode.Failure, $"{Path} is damaged, or is not this command's state. Move it away to start over.", e);
        }
    }

    public void Save(T state)
    {
        DiskSync.Replace(Path, JsonSerializer.SerializeToUtf8Bytes(state, Json));
        // It names keys.
        _ = OwnerOnly.TryRestrict(Path);
        _savedAt = time.GetTimestamp();
    }

    public void Delete()
    {
        if (Exists)
            BusyFiles.Delete(Path);
    }
}
