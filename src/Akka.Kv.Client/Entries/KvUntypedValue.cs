using System.ComponentModel;

namespace Akka.Kv.Client;

/// <summary>A value that a call writes as <c>default</c> or <c>new(...)</c>. Programs never name this type.</summary>
/// <remarks>
/// Such an argument means a <see cref="ReadOnlyMemory{T}"/>, but the compiler would choose the overload for an array,
/// where <c>default</c> is null. It prefers this type to both, because this one converts to both.
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly struct KvUntypedValue
{
    /// <summary>A whole array.</summary>
    public KvUntypedValue(byte[] array) => Memory = Values.Check(array);

    /// <summary>A part of an array.</summary>
    public KvUntypedValue(byte[] array, int start, int length) => Memory = Values.Check(array).Slice(start, length);

    internal ReadOnlyMemory<byte> Memory { get; }

    /// <summary>The bytes.</summary>
    public static implicit operator ReadOnlyMemory<byte>(KvUntypedValue value) => value.Memory;

    /// <summary>A copy of the bytes.</summary>
    public static implicit operator byte[](KvUntypedValue value) => value.Memory.ToArray();
}
