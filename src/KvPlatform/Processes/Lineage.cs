using System.Globalization;

namespace KvPlatform.Processes;

/// <summary>How a process and its guard recognize what runs in its <see cref="ProcessScope"/>.</summary>
/// <param name="Owner">The process that has made the scope.</param>
/// <param name="Guard">The one child of the owner that stays outside.</param>
/// <param name="Handle">A pipe's descriptor on Unix, and a job's handle on Windows. Both processes have it.</param>
/// <param name="IsTight">The system keeps track of all descendants, so none is missed while the owner lives.</param>
internal sealed record Lineage(int Owner, int Guard, int Handle, bool IsTight)
{
    public static Lineage Parse(string text)
    {
        var numbers = Array.ConvertAll(text.Split(','), number => int.Parse(number, CultureInfo.InvariantCulture));
        return new(numbers[0], numbers[1], numbers[2], IsTight: numbers[3] == 1);
    }

    public override string ToString() => $"{Owner},{Guard},{Handle},{(IsTight ? 1 : 0)}";
}
