namespace KvTesting.Load;

/// <summary>From the signal that stops a node until it is ready again.</summary>
public sealed record Absence(int Node, long Start, long End)
{
    /// <summary>Sent to the node itself, which was gone, or said that it could not serve.</summary>
    public bool Explains(Operation failed) =>
        failed.Node == Node && failed.Status is (null or 503) && failed.End >= Start && failed.Start <= End;
}
