namespace Akka.Kv.Client;

/// <summary>Refuses a null value, which the conversion to memory would turn into an empty one.</summary>
internal static class Values
{
    public static ReadOnlyMemory<byte> Check(byte[] value) => value ?? throw new ArgumentNullException(nameof(value));

    public static byte[] Encode(string value) =>
        Utf8.Strict.GetBytes(value ?? throw new ArgumentNullException(nameof(value)));

    public static T NotNull<T>(T value) => value ?? throw new ArgumentNullException(nameof(value));
}
