namespace Simulator;

/// <summary>A message queue whose actor may have a <see cref="BlockingTurn"/>.</summary>
internal interface IBlockable
{
    /// <summary>Is asked once before each turn. A yes costs a thread.</summary>
    bool MayBlockInNextTurn();
}
