using Akka.Configuration;
using Akka.Configuration.Hocon;

namespace KvNode.Settings.Hocon;

/// <summary>Converts between <see cref="ConfigValue"/> and the values of Akka's <see cref="Config"/>.</summary>
internal static class AkkaValues
{
    public static Config ToConfig(ConfigValue root) => new(new HoconRoot(ToAkka(root)));

    public static ConfigValue FromAkka(HoconValue value) =>
        value.GetObject() is { } section
            ? new Section(new(section.Items.Select(item => KeyValuePair.Create(item.Key, FromAkka(item.Value)))))
        : value.IsString() ? new TextValue(value.GetString() ?? "null")
        : new ListValue([.. value.GetArray().Select(FromAkka)]);

    private static HoconValue ToAkka(ConfigValue value)
    {
        var converted = new HoconValue();
        converted.AppendValue(ElementOf(value));
        if (value.Place is { } place)
            converted.AppendValue(new Origin(place));
        return converted;
    }

    private static IHoconElement ElementOf(ConfigValue value)
    {
        switch (value)
        {
            case Section section:
                var fields = new HoconObject();
                foreach (var (key, item) in section.Items)
                    fields.Items[key] = ToAkka(item);
                return fields;
            case ListValue list:
                var elements = new HoconArray();
                elements.AddRange(list.Elements.Select(ToAkka));
                return elements;
            default:
                return new HoconLiteral { Value = ((TextValue)value).Text };
        }
    }
}
