namespace KvPlatform.Tests;

public sealed class ShellWordsTests
{
    [Theory]
    [InlineData(false, @"export KEY=$('it'\''s' 'a b')")]
    [InlineData(true, "$env:KEY = & 'it''s' 'a b'")]
    public void A_variable_takes_the_output_of_a_quoted_call(bool isPowerShell, string command)
    {
        var shell = new ShellWords(isPowerShell);
        Assert.Equal(command, shell.SetToOutput("KEY", shell.Call(["it's", "a b"])));
    }

    [Theory]
    [InlineData(false, "export KEY=kv_1", "$KEY")]
    [InlineData(true, "$env:KEY = 'kv_1'", "$env:KEY")]
    public void A_variable_is_set_and_read_in_the_environment(bool isPowerShell, string set, string read)
    {
        var shell = new ShellWords(isPowerShell);
        Assert.Equal((set, read), (shell.Set("KEY", "kv_1"), shell.Variable("KEY")));
    }
}
