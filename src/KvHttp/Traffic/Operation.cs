namespace KvHttp.Traffic;

/// <summary>A client's operation on the store. HEAD counts as GET.</summary>
internal enum Operation
{
    Get,
    Put,
    Delete,
    Range,
    Add,
    Expire,
}
