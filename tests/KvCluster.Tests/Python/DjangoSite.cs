using System.Net;
using KvCluster.Tests.Clients;

namespace KvCluster.Tests.Python;

/// <summary>What <c>startproject</c> makes, with the settings of the manual, and a browser that visits it.</summary>
internal sealed class DjangoSite : IDisposable
{
    private const string Manage = "shop/manage.py";

    private const string CreateUser =
        "from django.contrib.auth.models import User; User.objects.create_superuser('ada', password='secret')";

    private readonly UserEnvironment _environment;
    private readonly CookieContainer _cookies = new();
    private readonly Uri _admin = new($"http://127.0.0.1:{FreePorts.Next()}/admin/");
    private readonly HttpClient _browser;
    private ChildProcess? _server;

    public DjangoSite(UserEnvironment environment)
    {
        _environment = environment;
        _browser = new(new SocketsHttpHandler
        {
            CookieContainer = _cookies,
            AllowAutoRedirect = false,
            UseProxy = false,
        });
    }

    public async Task Start(Cluster cluster)
    {
        await _environment.Run("-m", "django", "startproject", "shop");
        var settings = new RecipePage("django.md").Blocks.First(block => block[0] == "python")[1]
            .Replace("http://localhost:8080", ClientVariables.For(cluster)["KV_URL"], StringComparison.Ordinal);
        // Each page then writes to the ring, too.
        await File.AppendAllTextAsync(
            Path.Combine(_environment.Folder, "shop/shop/settings.py"),
            $"{settings}SESSION_SAVE_EVERY_REQUEST = True\n");
        await _environment.Run(Manage, "migrate");
        await _environment.Run(Manage, "shell", "-c", CreateUser);

        _server = _environment.Start([], Manage, "runserver", "--noreload", _admin.Authority);
        await Eventually.Holds(Answers, "the site's first page", Eventually.Patience);
    }

    public async Task LogIn()
    {
        var page = new Uri(_admin, "login/");
        await _browser.GetStringAsync(page);
        using var form = new FormUrlEncodedContent(new Dictionary<string, string>
        {
            ["csrfmiddlewaretoken"] = _cookies.GetCookies(page)["csrftoken"]!.Value,
            ["username"] = "ada",
            ["password"] = "secret",
        });
        using var answer = await _browser.PostAsync(page, form);
        Assert.True(answer.StatusCode == HttpStatusCode.Found, $"the login has failed:\n{_server!.Output}");
    }

    /// <summary>The admin's page sends anyone else to the login.</summary>
    public async Task<bool> IsLoggedIn()
    {
        using var answer = await _browser.GetAsync(_admin);
        Assert.True(answer.StatusCode is HttpStatusCode.OK or HttpStatusCode.Found, _server!.Output);
        return answer.StatusCode == HttpStatusCode.OK;
    }

    public void Dispose()
    {
        _server?.Dispose();
        _browser.Dispose();
    }

    private async Task<bool> Answers()
    {
        Assert.False(_server!.HasExited, _server.Output);
        try
        {
            return !await IsLoggedIn();
        }
        catch (HttpRequestException error) when (error.HttpRequestError == HttpRequestError.ConnectionError)
        {
            return false;
        }
    }
}
