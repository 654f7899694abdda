using Akka.Configuration;
using KvNode.Settings.Hocon;

namespace KvNode.Tests.Settings;

public sealed class HoconTextTests
{
    [Theory]
    [InlineData("a.b.c = 1", "a.b.c", "1")]
    [InlineData("a { b { c : 1 } }", "a.b.c", "1")]
    [InlineData("{ \"a\" : { \"b\" : \"1\" } }", "a.b", "1")]
    [InlineData("a\n{\n b = 1\n}", "a.b", "1")]
    [InlineData("a = 1, b = 2", "b", "2")]
    [InlineData("a = 1,", "a", "1")]
    [InlineData("a=\t 1 2  3 \t", "a", "1 2  3")]
    [InlineData("a b c : 42", "a b c", "42")]
    [InlineData("\"a.b\".c = 1", "\"a.b\".c", "1")]
    [InlineData("a = 127.0.0.1 # home", "a", "127.0.0.1")]
    [InlineData("a = x // home", "a", "x")]
    [InlineData("a = x#", "a", "x")]
    [InlineData("# first\n// second\na = x", "a", "x")]
    [InlineData("a = \"# no // comment ${HOME}\"", "a", "# no // comment ${HOME}")]
    [InlineData("a = \"b\\n\\t\\\"\\\\\\u0041\"", "a", "b\n\t\"\\A")]
    [InlineData("a = \"\"\"C:\\x \"y\"\nz\"\"\"", "a", "C:\\x \"y\"\nz")]
    [InlineData("a = \"\"\"say \"no\"\"\"\"", "a", "say \"no\"")]
    [InlineData("a = \"\"", "a", "")]
    [InlineData("a = x\"y z\"w", "a", "xy zw")]
    [InlineData("a = 1\na = 2", "a", "2")]
    [InlineData("a { x = 1 }\na { y = 2 }", "a.x", "1")]
    [InlineData("a { x = 1 }\na = 5\na { y = 2 }", "a.y", "2")]
    [InlineData("a\u00A0= x\u00A0\u00A0y\u00A0", "a", "x  y")]
    [InlineData("\uFEFFa = 1", "a", "1")]
    [InlineData("# no reference: ${NONE}\na = 1", "a", "1")]
    public void A_text_has_the_value_at_the_path(string text, string path, string expected) =>
        Assert.Equal(expected, Parse(text).GetString(path));

    [Theory]
    [InlineData("a = [1, 2, 3]", "1|2|3")]
    [InlineData("a = [\n 1\n 2 # two\n\n 3,\n]", "1|2|3")]
    [InlineData("a =\n[\n]", "")]
    [InlineData("a = [1] [2, 3]", "1|2|3")]
    [InlineData("b = [1]\na = ${b} [2]", "1|2")]
    [InlineData("a = [${?KV_NONE}, 1]", "1")]
    [InlineData("a = [1]\na += 2\na += 3", "1|2|3")]
    [InlineData("a += 1\nb = 2", "1")]
    [InlineData("b = [1]\na = ${b}\na += 2", "1|2")]
    public void A_list_has_the_elements(string text, string expected) =>
        Assert.Equal(expected, string.Join('|', Parse(text).GetStringList("a")));

    [Theory]
    [InlineData("kv.node.host = x\nkv.http.host = ${kv.node.host}", "x")]
    [InlineData("kv { node.host = x, http.host = \"y-\"${kv.node.host}-z }", "y-x-z")]
    [InlineData("kv.node { host = x }\nkv.http = ${kv.node}", "x")]
    [InlineData("kv.http.host = ${KV_TEST_TEXT}", "a \"b\" # ${c}")]
    [InlineData("kv.http.host = ${?KV_TEST_TEXT}", "a \"b\" # ${c}")]
    [InlineData("kv.http.host = <${KV_TEST_TEXT}>", "<a \"b\" # ${c}>")]
    [InlineData("KV_TEST_TEXT = key\nkv.http.host = ${KV_TEST_TEXT}", "key")]
    [InlineData("kv.http.host = x\nkv.http.host = ${?KV_NONE}", "x")]
    [InlineData("kv.http.host = x${?KV_NONE}", "x")]
    [InlineData("kv.http.port = 1\nkv.http.host = ${?KV_NONE}", null)]
    public void A_reference_is_a_key_of_the_text_or_else_a_variable(string text, string? expected) =>
        Assert.Equal(expected, Parse(text).GetString("kv.http.host"));

    [Theory]
    [InlineData("a = ${c} { y = 7 }", "a.x=1 a.y=7")]
    [InlineData("a = { y = 7, z = 8 } ${c}", "a.x=1 a.y=2 a.z=8")]
    [InlineData("a.z = 8, a.x = 9, a = ${c}", "a.x=1 a.y=2 a.z=8")]
    [InlineData("a = ${c}, a.y = 7", "a.x=1 a.y=7")]
    [InlineData("a = ${c}, a { y = 7 }", "a.x=1 a.y=7")]
    [InlineData("d.z = 3, a = ${c} ${d}", "a.x=1 a.y=2 a.z=3")]
    [InlineData("a = { x = 1 } { y = 2 } { x = 3 }", "a.x=3 a.y=2")]
    [InlineData("a = ${?KV_NONE} { x = 1 }", "a.x=1")]
    [InlineData("a { b { x = 0, z = 3 } }, d.b = ${c}, a = ${d}", "a.b.x=1 a.b.y=2 a.b.z=3")]
    [InlineData("a = ${d}, d = ${c} { z = ${d.x} }", "a.x=1 a.y=2 a.z=1")]
    [InlineData("a.x = 1, a = null, a.y = 2", "a.y=2")]
    [InlineData("a.z = 1, a = 5, a = ${c}", "a.x=1 a.y=2")]
    [InlineData("a = ${c}, a = 5", "a=5")]
    [InlineData("d = 5, d.x = 1, a.y = 2, a = ${d}", "a.x=1 a.y=2")]
    [InlineData("a = x, a = ${a}y, a = ${a}z", "a=xyz")]
    [InlineData("a = ${?a}x", "a=x")]
    [InlineData("a.x = 1, a = ${a} { y = 2 }", "a.x=1 a.y=2")]
    [InlineData("a.x = 0, a = { x = 1 } ${a}", "a.x=0")]
    [InlineData("a { b { c = 1 } }, a = ${a.b}, a { b = 2 }", "a.b=2 a.c=1")]
    [InlineData("a { x = 1, y = ${a.x} }, a.x = 2", "a.x=2 a.y=2")]
    [InlineData("a { x = ${d.q}, y = 1 }, a.y = 3, d { p = ${a.y}, q = 2 }, d.q = 4", "a.x=4 a.y=3")]
    [InlineData("d = ${a}, d = 1, a = ${d}", "a=1")]
    [InlineData("a = [1], a = ${a} [2], a += 3", "a=[1, 2, 3]")]
    [InlineData("d { l = [1] }, a = ${d}, a.l += 2", "a.l=[1, 2]")]
    [InlineData("a { l = [1] }, a = null, a.l += 2", "a.l=[2]")]
    [InlineData("\"p.q\" { r = 1 }, a = ${?\"p.q\".r}", "a=1")]
    [InlineData("d = ${c}, a = ${?d.x}", "a=1")]
    [InlineData("a = ${?KV_NONE} x ${c.x} ${?KV_NONE}", "a=x 1")]
    public void Values_merge_as_the_specification_says_and_leave_their_source_alone(string text, string expected)
    {
        var config = Parse($"c {{ x = 1, y = 2 }}\n{text}");

        Assert.Equal((expected, "c.x=1 c.y=2"), (Shown("a"), Shown("c")));

        string Shown(string key) => string.Join(' ', EffectiveConfig.Values(key, config.GetValue(key))
            .Select(leaf => $"{leaf.Path}={EffectiveConfig.TextOf(leaf.Value)}"));
    }

    [Fact]
    public void An_object_in_a_list_merges_too_and_sets_no_key_outside()
    {
        var config = Parse("c { x = 1, y = 2 }, a = [${c} { y = 3 }], b = ${?a.y}");

        var element = Assert.Single(config.GetValue("a").GetArray());
        Assert.Equal((1, 3), (element.GetChildObject("x").GetInt(), element.GetChildObject("y").GetInt()));
        Assert.False(config.HasPath("b"));
    }

    [Fact]
    public void A_chain_of_too_many_references_is_refused() => Assert.Contains(
        "more than 100 references",
        Assert.Throws<SettingsException>(
            () => Parse(string.Concat(Enumerable.Range(0, 1_000).Select(i => $"k{i} = ${{k{i + 1}}}\n")))).Message);

    [Theory]
    [InlineData("c = 1\na = ${c} {x=1}", "line 2: a: cannot concatenate a mix of strings, objects and lists")]
    [InlineData("c.x = 1\na = ${c} y", "line 2: a: cannot concatenate a mix of strings, objects and lists")]
    [InlineData("c = [1]\na = y ${c}", "line 2: a: cannot concatenate a mix of strings, objects and lists")]
    [InlineData("c = 1\na = ${c} [2]", "line 2: a: cannot concatenate a mix of strings, objects and lists")]
    [InlineData("c = 1, a = ${c}\na += 2", "line 2: a must be a list to use +=")]
    [InlineData("a = [1]\na = [${a}]", "line 2: a refers to itself")]
    [InlineData("\na = [{ b += 1 }]", "line 2: += cannot be used within a list: give the whole list with =")]
    [InlineData("\na + = 1", "line 2: write += without a space between the two signs")]
    [InlineData("a = 1\nb = [1, 2", "line 2: this list is not closed")]
    [InlineData("a {\n  b = 1\n", "line 1: this object is not closed")]
    [InlineData("a = [1}\n", "line 1: this list is not closed")]
    [InlineData("a = 1 }\nb = 2", "line 1: unmatched '}'")]
    [InlineData("a = \"x\nb = 1", "line 1: missing closing quote on this line")]
    [InlineData("\na = \"\"\"x", "line 2: missing closing triple quotes")]
    [InlineData("\na = \"\\q\"", "line 2: \\q is not a valid escape; write \\\\ for a backslash")]
    [InlineData("\na = \"\\u12\"", "line 2: \\u must be followed by four hexadecimal digits")]
    [InlineData("a\nb = 1", "line 1: expected '=' or '{' after the key a, not 'b'")]
    [InlineData("b = 1\na = ", "line 2: a has no value")]
    [InlineData("a = \nb = 1", "line 1: a has no value")]
    [InlineData("a = , b = 1\n", "line 1: a has no value")]
    [InlineData("\n= 1", "line 2: expected a key, not '='")]
    [InlineData("\na. = 1", "line 2: expected a key, not a.")]
    [InlineData("\na = http://host", "line 2: ':' must be quoted here")]
    [InlineData("\na@b = 1", "line 2: '@' must be quoted here")]
    [InlineData("\na = “b”", "line 2: '“' must be quoted here")]
    [InlineData("\na = ${b", "line 2: missing '}' at the end of this reference")]
    [InlineData("\na = ${}", "line 2: this reference is empty")]
    [InlineData("\na = ${KV_NONE}", "line 2: ${KV_NONE} is neither a key nor an environment variable")]
    [InlineData("\na = ${a}", "line 2: a refers to itself")]
    [InlineData("a = ${b}\nb = ${a}", "line 1: a refers to itself")]
    [InlineData("\na { b = ${a} }", "line 2: a.b refers to itself")]
    [InlineData("\ninclude \"x\"", "line 2: include is not supported: pass each file with --config")]
    [InlineData("a = 1\na += 2", "line 2: a must be a list to use +=")]
    [InlineData("\n+= 2", "line 2: expected a key, not '+'")]
    [InlineData("\na = x [1]", "line 2: a: cannot concatenate a mix of strings, objects and lists")]
    public void A_fault_is_named_with_its_line(string text, string message) =>
        Assert.Equal($"x.conf, {message}", Assert.Throws<SettingsException>(() => Parse(text)).Message);

    [Theory]
    [InlineData("", "a { ")]
    [InlineData("a = ", "[")]
    public void A_text_of_too_many_levels_is_refused(string begin, string level) => Assert.Contains(
        "more than 100 levels",
        Assert.Throws<SettingsException>(() => Parse(begin + string.Concat(Enumerable.Repeat(level, 99_999)))).Message);

    private static Config Parse(string text) => AkkaValues.ToConfig(
        new HoconText(new ConfigSource("x.conf", text)).Over(
            Section.Empty, new(Section.Empty), name => name == "KV_TEST_TEXT" ? "a \"b\" # ${c}" : null));
}
