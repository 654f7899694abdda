using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Text.RegularExpressions;
using Microsoft.Build.Framework;

namespace Manual;

/// <summary>
/// Copies the manual out of the repository. A link to a file that stays behind, such as source code, becomes text
/// with that file's path. MSBuild compiles this task itself, for .NET Standard 2.0.
/// </summary>
public sealed class CopyManual : Microsoft.Build.Utilities.Task
{
    // Code is matched too, so that nothing within it is taken for a link.
    private static readonly Regex CodeOrRelativeLink =
        new(@"(?s)(`+).+?\1|\[(?<text>[^\[\]]+)\]\((?<path>[^\s():#]+)(#[^\s()]*)?\)");

    [Required]
    public string Root { get; set; }

    /// <summary>Relative to <see cref="Root"/>.</summary>
    [Required]
    public string[] Files { get; set; }

    [Required]
    public string Destination { get; set; }

    public override bool Execute()
    {
        var files = new HashSet<string>(Files.Select(file => file.Replace('\\', '/')));
        foreach (var file in files)
        {
            var source = Path.Combine(Root, file);
            var copy = Path.Combine(Destination, file);
            Directory.CreateDirectory(Path.GetDirectoryName(copy));
            if (Path.GetExtension(file) == ".md")
                File.WriteAllText(copy, WithLinksOnlyTo(files, file, File.ReadAllText(source)));
            else
                File.WriteAllBytes(copy, File.ReadAllBytes(source));
        }

        return true;
    }

    private static string WithLinksOnlyTo(HashSet<string> files, string page, string markdown) =>
        CodeOrRelativeLink.Replace(markdown, match =>
        {
            if (!match.Groups["path"].Success)
                return match.Value;
            var target = new Uri(new Uri($"manual://root/{page}"), match.Groups["path"].Value).LocalPath.TrimStart('/');
            if (files.Contains(target))
                return match.Value;
            var text = match.Groups["text"].Value;
            return text.Trim('`') == target ? $"`{target}`" : $"{text} (`{target}`)";
        });
}
