using System.Xml.Linq;

namespace KvBench.Charts;

/// <summary>
/// What the charts share. The colours are mid-tones without a background, since an embedded image cannot know whether
/// its page is light or dark. Lengths are in pixels.
/// </summary>
internal static class Svg
{
    public const int Width = 760;
    public const string Ink = "#747d88";

    private static readonly XNamespace Namespace = "http://www.w3.org/2000/svg";
    private static readonly string[] Colours = ["#2f81f7", "#c9852b", "#3fa06b", "#a371f7"];

    public static string ColourOf(int side) => Colours[side % Colours.Length];

    public static XElement Image(string title, int height)
    {
        var image = Element(
            "svg", ("width", Width), ("height", height), ("viewBox", $"0 0 {Width} {height}"), ("role", "img"),
            ("font-family", "system-ui, sans-serif"), ("font-size", 13), ("fill", Ink));
        image.Add(new XElement(Namespace + "title", title));
        return image;
    }

    public static XElement Text(string text, int x, int baseline, string anchor = "start")
    {
        var element = Element("text", ("x", x), ("y", baseline), ("text-anchor", anchor));
        element.Add(text);
        return element;
    }

    public static XElement Element(string name, params (string Name, object Value)[] attributes) =>
        new(Namespace + name, attributes.Select(attribute => new XAttribute(attribute.Name, attribute.Value)));
}
