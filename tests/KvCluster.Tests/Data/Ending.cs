namespace KvCluster.Tests.Data;

/// <summary>How a command has ended.</summary>
/// <param name="Said">Both streams, without the last line break. Only within each is the order certain.</param>
internal sealed record Ending(int Code, string Said)
{
    /// <returns>What it has said.</returns>
    public string With(int code)
    {
        Assert.True(Code == code, $"exit code {Code} instead of {code}:\n{Said}");
        return Said;
    }
}
