using Akka.Configuration.Hocon;

namespace KvNode.Settings.Hocon;

/// <summary>
/// A value's source location. It is appended to the value as an empty literal, so it survives any merge.
/// </summary>
internal sealed class Origin : HoconLiteral
{
    public Origin(string place)
    {
        Value = "";
        Place = place;
    }

    /// <summary>File and line.</summary>
    public string Place { get; }

    /// <summary>The location as a suffix for an error message; empty when it is unknown.</summary>
    public static string Of(HoconValue? value) => Find(value) is { } origin ? $" ({origin.Place})" : "";

    /// <summary>A section without a location of its own takes that of its first key.</summary>
    private static Origin? Find(HoconValue? value) => value?.Values.OfType<Origin>().LastOrDefault()
        ?? value?.GetObject()?.Items.Values.Select(Find).FirstOrDefault(origin => origin is not null);
}
