namespace KvNode.Tests.Requests;

/// <summary>Marks a test class whose <see cref="Stage"/> runs each request in a batch's coordinator.</summary>
internal interface IInBatch;
