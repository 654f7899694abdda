using System.Security.Claims;
using KvMessages.Access;

namespace KvHttp.Access;

/// <summary>A client with a known API key, and the table in which the key was found.</summary>
internal sealed class Caller(ApiKey key, ApiKeyTable table) : ClaimsPrincipal(Authenticated), IKeyHolder
{
    private static readonly ClaimsIdentity Authenticated = new(ApiKeyHandler.Scheme);

    public ApiKey Key => key;

    public ApiKeyTable Table => table;
}
