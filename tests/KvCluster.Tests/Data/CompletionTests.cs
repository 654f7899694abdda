namespace KvCluster.Tests.Data;

/// <summary>Each shell loads its script, and calls the program through it. No ring is needed.</summary>
[OnlyOn(Systems.Unix)]
public sealed class CompletionTests : IDisposable
{
    private readonly Shell _shell = new(new Uri($"http://127.0.0.1:{FreePorts.Next()}"));

    public void Dispose() => _shell.Dispose();

    [Fact]
    public async Task Bash_completes_words_and_keeps_files_only_where_they_are_wanted() => Assert.Equal(
        "no files [snapshot]\nno files [status]\nno files [path virtual]\n[]\nno files []",
        await _shell.Run(
            """
            eval "$(akka-kv completion bash)"
            compopt() { printf 'no files '; }
            try() { COMP_LINE=$1$2 COMP_POINT=${#1} _akka_kv akka-kv; echo "[${COMPREPLY[*]}]"; }
            try 'akka-kv sn' ' behind the cursor'
            try 'akka-kv st'
            try 'akka-kv snapshot save --s3-addressing '
            try 'akka-kv import --url http://a:1 my\ fi'
            try 'akka-kv get $(echo>ran) * '
            test ! -e ran || echo ran
            """));

    [Fact, Needs(Need.Zsh)]
    public async Task Zsh_completes_words_and_files_in_a_terminal()
    {
        using var zsh = _shell.Start(
            """
            : > some-file; mkfifo keys
            echo 'autoload compinit; compinit -u -D; eval "$(akka-kv completion zsh)"; echo loaded' > .zshrc
            echo 'show() { print -r -- "<$BUFFER>" >> lines; BUFFER=; }; zle -N show; bindkey "^G" show' >> .zshrc
            ZDOTDIR=$PWD TERM=xterm exec script -qc 'zsh -di' /dev/null <> keys
            """);
        await Shell.Says(zsh, "loaded");

        Assert.Equal("", await _shell.Run(@"printf 'akka-kv sn\t\aakka-kv import so\t\aakka-kv get so\t\a' > keys"));

        await Eventually.Holds(
            () => _shell.Run("cat lines"),
            lines => lines.Replace(" >", ">") == "<akka-kv snapshot>\n<akka-kv import some-file>\n<akka-kv get so>",
            "zsh completes the three lines", Shell.Limit, everyMs: 100);
    }

    [Fact, Needs(Need.PowerShell)]
    public async Task PowerShell_completes_words_and_files() => Assert.Equal(
        "snapshot\npath virtual\n./some-file",
        await _shell.Run(
            """
            : > some-file
            cat > try.ps1 << 'END'
            akka-kv completion powershell | Out-String | Invoke-Expression
            foreach ($line in 'akka-kv sn', 'akka-kv snapshot save --s3-addressing ', 'akka-kv import ./so') {
                (TabExpansion2 $line $line.Length).CompletionMatches.CompletionText -join ' '
            }
            END
            HOME=$PWD POWERSHELL_TELEMETRY_OPTOUT=1 DOTNET_SYSTEM_GLOBALIZATION_INVARIANT=1 pwsh -NoProfile try.ps1
            """));
}
