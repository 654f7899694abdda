namespace KvManual.Tests;

/// <summary>A key of reference.conf, with the comment above it.</summary>
/// <param name="Comment">Keys on consecutive lines share one.</param>
internal sealed record Setting(string Key, string Default, string Comment, bool IsTuning)
{
    private const string TuningHeading = "# Tuning";

    /// <summary>Such as <c>kv.http</c>.</summary>
    public string Section => string.Join('.', Key.Split('.').Take(2));

    /// <summary>Reads the file's layout, one statement a line, since a HOCON parser drops the comments.</summary>
    public static IEnumerable<Setting> Read(IEnumerable<string> lines)
    {
        var path = new Stack<string>();
        var comment = new List<string>();
        var isTuning = false;
        var followsKey = false;
        foreach (var line in lines.Select(text => text.Trim()))
        {
            var isComment = line.StartsWith('#');
            if (!isComment && line.Split(" = ", 2) is [var name, var value])
            {
                var key = string.Join('.', path.Reverse().Append(name));
                yield return new(key, value, string.Join(' ', comment), isTuning);
                followsKey = true;
                continue;
            }

            if (followsKey || !isComment)
                comment.Clear();
            followsKey = false;
            isTuning |= line == TuningHeading;
            if (isComment)
                comment.Add(line.TrimStart('#', ' '));
            else if (line.EndsWith('{'))
                path.Push(line.TrimEnd('{', ' '));
            else if (line == "}")
                path.Pop();
            else if (line.Length > 0)
                throw new FormatException($"expected 'key = value', 'section {{' or '}}', but found: {line}");
        }
    }
}
