using Akka.Remote.Transport;
using Google.Protobuf;

namespace Simulator;

/// <summary>One end of a connection as Akka.Remote sees it.</summary>
internal sealed class SimulatedHandle : AssociationHandle
{
    private readonly SimulatedConnection _connection;

    public SimulatedHandle(Address local, Address remote, SimulatedConnection connection)
        : base(local, remote)
    {
        _connection = connection;
        ReadHandlerSource.Task.ContinueWith(
            reader => connection.Read(reader.Result),
            CancellationToken.None,
            TaskContinuationOptions.ExecuteSynchronously,
            TaskScheduler.Default);
    }

    /// <summary>False when the connection has ended.</summary>
    public override bool Write(ByteString payload) => _connection.Write(payload);

    [Obsolete("As the method that it overrides.")]
    public override void Disassociate() => _connection.Close();

    // Two connections between the same addresses are two.
    public override bool Equals(object? obj) => ReferenceEquals(this, obj);

    public override int GetHashCode() => base.GetHashCode();
}
