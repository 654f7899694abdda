using KvMessages.Access;

namespace KvHttp.Traffic;

/// <summary>A request's user, if access control has found an API key.</summary>
internal interface IKeyHolder
{
    ApiKey Key { get; }
}
