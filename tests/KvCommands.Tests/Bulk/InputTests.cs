namespace KvCommands.Tests.Bulk;

public sealed class InputTests
{
    [Theory]
    [InlineData("key,value\na,é\nb,2")]
    [InlineData("\uFEFFKEY;Value\r\na;é\r\nb;2\r\n")]
    [InlineData("value\tkey\ré\ta\r2\tb\r")]
    [InlineData("sep=;\nMy \"keys\n\n;\nkey;value;\n\na;é;\n;;\n\"b\";\"2\"\n")]
    [InlineData(",key,note,value,Expires At\n0,a,x,é,\n1,b,y,2\n")]
    [InlineData("\n{\"key\":\"a\",\"value\":\"é\"}\r\n\r\n\uFEFF{\"Value\":2,\"KEY\":\"b\",\"expiresAt\":null}")]
    [InlineData("""{"header":{"revision":3},"kvs":[{"key":"YQ==","value":"w6k="},{"key":"Yg==","value":"Mg=="}]}""")]
    [InlineData("""[{"key":"a","flags":0,"value":"w6k="}] [{"key":"b","flags":0,"value":"Mg=="}]""")]
    public void Files_as_people_save_them_give_the_same_entries_in_every_unicode_encoding(string text)
    {
        foreach (var encoding in (Encoding[])[Encoding.UTF8, Encoding.Unicode, Encoding.BigEndianUnicode])
        {
            byte[] marked = [.. encoding.Preamble, .. encoding.GetBytes(text)];
            Assert.Equal(["a=é", "b=2"], Inputs.Read(new MemoryStream(marked)).Show());
            var unmarked = new MemoryStream(encoding.GetBytes(text));
            Assert.Equal(["a=é", "b=2"], Inputs.Read(unmarked, encoding: encoding.WebName).Show());
        }
    }

    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    [InlineData("utf-32")]
    [InlineData("utf-32BE")]
    public void Characters_that_look_like_a_mark_or_like_damage_stay(string name)
    {
        var encoding = Encoding.GetEncoding(name);
        byte[] marked = [.. encoding.Preamble, .. encoding.GetBytes("key,value\n\uFEFFa,\uFFFD\uFFFF\n")];

        var item = Assert.Single(Inputs.Read(new MemoryStream(marked), encoding: "windows-1252"));

        Assert.Equal(("\uFEFFa", "\uFFFD\uFFFF"), (item.Key, Encoding.UTF8.GetString(item.Value)));
    }

    [Theory]
    [InlineData("utf-8")]
    [InlineData("shift_jis")]
    [InlineData("us-ascii")]
    public void A_bad_byte_beyond_the_first_block_makes_only_its_line_a_bad_one(string encoding)
    {
        var bytes = Encoding.Latin1.GetBytes($"key,value\na,{new string('x', 70_000)}\nb,\u0081 \nc,3\n");

        var read = Inputs.Read(new MemoryStream(bytes), encoding: encoding).Show();

        Assert.Equal(["a=xxx", "c=3"], [read[0][..5], read[2]]);
        Assert.StartsWith($"Line 3: It has bytes that are not valid {encoding.ToUpperInvariant()}.", read[1]);
    }

    [Theory]
    [InlineData("key,value\na,é\nb,caf#\nc,é", "Line 3")]
    [InlineData("{'key':'a','value':'é'}\n{'key':'b#','value':''}\n{'key':'c','value':'é'}", "Line 2")]
    [InlineData(
        "[{'key':'a','flags':0,'value':'w6k='},\n{'key':'#','flags':0,'value':''},"
        + "{'key':'c','flags':0,'value':'w6k='}]",
        "Line 2, entry 2")]
    public void A_character_that_was_cut_in_half_changes_no_other_record(string text, string location)
    {
        var bytes = Encoding.UTF8.GetBytes(text.Replace('\'', '"'));
        bytes.AsSpan().Replace((byte)'#', (byte)0xC3);

        var read = Inputs.Read(new MemoryStream(bytes)).Show();

        Assert.Equal(["a=é", "c=é"], [read[0], read[2]]);
        Assert.StartsWith($"{location}: It has bytes that are not valid UTF-8. Correct them.", read[1]);
    }

    [Theory]
    [InlineData("utf-8", "FF", null)]
    [InlineData("utf-8", "FF", "windows-1252")]
    [InlineData("utf-16", "00D8", null)]
    [InlineData("utf-16BE", "DC00", null)]
    [InlineData("utf-32", "00001100", null)]
    public void Bad_bytes_after_a_byte_order_mark_never_change_a_key(string marked, string bad, string? named)
    {
        var encoding = Encoding.GetEncoding(marked);
        byte[] start = [.. encoding.Preamble, .. encoding.GetBytes("value,key\n1,a"), .. Convert.FromHexString(bad)];

        AssertBadLine(start, named);
        AssertBadLine([.. start, .. encoding.GetBytes("b\n")], named);
    }

    [Theory]
    [InlineData("1F8B0800")]
    [InlineData("504B030414000808B5")]
    [InlineData("6B00650079002C00")]
    [InlineData("006B00650079002C")]
    public void An_archive_or_unmarked_UTF16_is_refused(string start) =>
        AssertUndecodable(Convert.FromHexString(start));

    [Theory]
    [InlineData("""{"a":"1","b":"#"}""", "to_entries[]")]
    [InlineData("{\n  \"a\": {\"key\": 1},\n  \"b\": \"#\"\n}", "to_entries[]")]
    [InlineData("{\r\n  \"Key\": \"a\",\r\n  \"value\": \"#\"\r\n}\r\n{\r\n}", "'jq -c .'")]
    public void Whole_json_of_another_layout_gets_the_command_that_converts_it(string text, string advice)
    {
        foreach (var length in (int[])[1, 70_000])
        {
            var problem = Inputs.Read(text.Replace("#", new string('x', length))).First().Problem;

            Assert.Contains(advice, problem);
            Assert.DoesNotContain("cut off", problem);
        }
    }

    [Fact]
    public void A_hand_made_csv_is_taken_literally() => Assert.Equal(
        ["=a='=1", "%41=100%", " b =5\" {\"x\":1}", "#c=", "d=1\r\n\"2\"", "key=value"],
        Inputs.Read("key,value\n=a,'=1\n%41,100%\n b ,5\" {\"x\":1}\n#c,\nd,\"1\r\n\"\"2\"\"\"\nkey,value").Show());

    [Theory]
    [InlineData("b", "1 of the header's 3 cells")]
    [InlineData("b,1,,5", "has no column")]
    [InlineData(",1,", "key is empty")]
    [InlineData("b,\"1\"2,", "outside a cell's quotes")]
    [InlineData("b\",\"1\"2,", "text outside a cell's quotes")]
    [InlineData("b, \"1\",", "space outside a cell's quotes")]
    [InlineData("b,1,01/02/2030", "ISO 8601")]
    [InlineData("b,1,2030-01-02T10:00:00", "with a zone")]
    public void A_bad_row_is_named_by_its_line_and_the_next_one_is_read(string row, string cause)
    {
        var read = Inputs.Read($"title\r\nkey,value,expiresAt\r\n\r\na,\"1\n\r\n\",\n{row}\nc,3,\n").Show();

        Assert.Equal(["a=1\n\r\n", "c=3"], [read[0], read[2]]);
        Assert.StartsWith("Line 7: ", read[1]);
        Assert.Contains(cause, read[1]);
    }

    [Theory]
    [InlineData("""{"key":"b","value":"1" """, "cut off")]
    [InlineData("""{"key":"b","value":"1","expires":"x"}""", "'expires' is unknown")]
    [InlineData("""{"key":"b","value":"\uD800"}""", "surrogate")]
    [InlineData("""{"key":"b","key":"c","value":""}""", "twice")]
    [InlineData("""{"key":"b","value":null}""", "neither")]
    [InlineData("""{"key":"b","valueBase64":"?"}""", "not Base64")]
    [InlineData("""{"key":1,"value":""}""", "must be a string")]
    [InlineData("""{"key":"b","version":"1a2ba3f458e00000"}""", "add --values")]
    [InlineData("[]", "not a JSON object")]
    public void A_bad_json_line_is_named_and_the_next_one_is_read(string line, string cause)
    {
        var read = Inputs.Read($"{{\"key\":\"a\",\"value\":\"\"}}\r\n\n{line}\n{{\"key\":\"c\",\"value\":3}}").Show();

        Assert.Equal(["a=", "c=3"], [read[0], read[2]]);
        Assert.StartsWith("Line 3: ", read[1]);
        Assert.Contains(cause, read[1]);
    }

    [Theory]
    [InlineData("a,1\nb,2\n", "add the line key,value")]
    [InlineData("key,value,key\n", "'key' twice")]
    [InlineData("key,value,\"my\nnote\"\na,1,z\n", "Line 1: A quoted cell of the header runs over 2 lines")]
    [InlineData("key,value,TTL\n", "name it expiresAt")]
    [InlineData("key,value\na,\"1\nb,2\n", "Line 2: A quote is not closed")]
    [InlineData("[\n{\"key\":\"a\",\"flags\":0,\"value\":\"\"},\n{\"key\"", "entry 2: The JSON is broken")]
    [InlineData("""{"header":{},"kvs":[{"key":"YQ=="}""", "Line 1, entry 2: The JSON is broken or cut off")]
    [InlineData("""{"header":{},"kvs":[{"key":"YQ=="},]}""", "a trailing comma at the end. Remove it.")]
    [InlineData("""{"header":{},"kvs":[{"key":"YQ==",}]}""", "a trailing comma at the end. Remove it.")]
    public void An_input_that_cannot_be_followed_ends_with_its_cause(string text, string cause) =>
        Assert.Contains(cause, Assert.Throws<InvalidDataException>(() => Inputs.Read(text).Show()).Message);

    [Theory]
    [InlineData("key,value\na,\"1\"\"", "not closed")]
    [InlineData("key, value\na, 1", "spaces around")]
    [InlineData("""[{"key":"a","value":"test"}]""", "no 'flags'")]
    [InlineData("""{"kvs":[{"key":"/w=="}]}""", "Line 1, entry 1: The key is not UTF-8")]
    [InlineData("""[{"key":"a\ufffd","flags":0,"value":""}]""", "bytes that are not UTF-8")]
    public void What_is_ambiguous_is_not_guessed(string text, string cause) =>
        Assert.Contains(cause, Assert.Single(Inputs.Read(text).Show()));

    [Fact]
    public void An_array_without_flags_has_values_in_Base64_once_the_user_names_Consul()
    {
        const string Text = """[{"key":"a","value":"dGVzdA=="}]""";
        using var named = new InputText(new MemoryStream(Encoding.UTF8.GetBytes(Text)), null, Inputs.Limit);

        Assert.Contains("add --format consul", Assert.Single(Inputs.Read(Text)).Problem);
        Assert.Equal(["a=test"], InputFormats.Read(named, FileFormat.Consul, Assert.Fail).Show());
    }

    [Theory]
    [InlineData("key,value\n\na,é")]
    [InlineData("\n\n{\"key\":\"a\",\"value\":\"é\"}")]
    public void A_legacy_encoding_is_refused_until_it_is_named(string text)
    {
        var bytes = Encoding.Latin1.GetBytes(text);

        AssertBadLine(bytes);
        Assert.Equal(["a=é"], Inputs.Read(new MemoryStream(bytes), encoding: "windows-1252").Show());
    }

    [Theory]
    [InlineData("key,value\na,\"", "x\n")]
    [InlineData("key,value\na,", "x")]
    [InlineData("key,value\na", ",")]
    [InlineData("{\"key\":\"", "x")]
    [InlineData("{\"kvs\":[{\"key\":\"", "x")]
    [InlineData("[{\"key\":[", "1,")]
    public void An_endless_record_is_refused_after_a_bounded_read(string start, string rest)
    {
        var text = start + string.Concat(Enumerable.Repeat(rest, 2 * Inputs.Limit));
        var stream = new MemoryStream(Encoding.UTF8.GetBytes(text));

        var error = Assert.Throws<InvalidDataException>(
            () => Inputs.Read(stream)
                .First(item => throw new InvalidDataException($"{item.Location}: {item.Problem}")));

        Assert.Matches("^Line [12].*(--max-line-size|16,384 cells)", error.Message);
        Assert.InRange(stream.Position, 0, Inputs.Limit * 1.2);
    }

    [Fact]
    public void The_message_for_a_long_broken_line_is_short() => Assert.Matches(
        "^.{50,300}'true'\\.$", Assert.Single(Inputs.Read($"{{\"key\":tru{new string('x', 100_000)}}}")).Problem);

    [Fact]
    public void An_empty_input_is_pointed_out()
    {
        var notes = new List<string>();

        Assert.Empty(Inputs.Read("", notes));

        Assert.StartsWith("The input is empty", Assert.Single(notes));
    }

    [Fact]
    public void The_line_after_an_overlong_one_keeps_its_number() => Assert.Equal(
        [1, 2],
        Inputs.Read($"{{\"{new string('x', 3 * Inputs.Limit)}\r\n{{}}").Select(item => item.Location.Line));

    [Fact]
    public void A_dump_is_streamed_and_its_entries_know_their_lines()
    {
        var entries = Enumerable.Range(0, 30_000)
            .Select(i => $"\t{{\n\t\t\"key\": \"é{i}\",\n\t\t\"flags\": {i % 2},\n\t\t\"value\": \"\"\n\t}}");
        var stream = new MemoryStream(Encoding.UTF8.GetBytes($"[\n{string.Join(",\n", entries)}\n]"));

        var read = Inputs.Read(stream).Select(item => (item.Key, item.Location, item.Loss, stream.Position)).ToList();

        Assert.InRange(read[0].Position, 0, stream.Length / 10);
        Assert.Equal(
            Enumerable.Range(0, 30_000).Select(i => ($"é{i}", new Location(2 + (5 * i), i + 1), i % 2 == 1)),
            read.Select(item => (item.Key, item.Location, item.Loss is not null)));
    }

    [Fact]
    public void What_etcd_omits_is_empty_and_leases_missing_values_and_a_limit_are_told()
    {
        var notes = new List<string>();

        var item = Assert.Single(Inputs.Read(
            """{"header":{},"kvs":[{"key":"YQ==","lease":7587869893412345678}],"more":true,"count":2}""", notes));

        Assert.Empty(item.Value);
        Assert.Contains("lease", item.Loss);
        Assert.Collection(
            notes, note => Assert.Contains("--keys-only", note), note => Assert.Contains("--limit", note));
        Assert.Empty(Inputs.Read("""{"header":{"revision":1}}"""));
    }

    [Theory]
    [InlineData("2030-01-31T12:00:00Z")]
    [InlineData("2030-01-31 14:00+02:00")]
    [InlineData("2030-01-31T07:00:00.000-05:00")]
    public void An_expiry_is_an_instant(string time) => Assert.Equal(
        new DateTimeOffset(2030, 1, 31, 12, 0, 0, TimeSpan.Zero),
        Assert.Single(Inputs.Read($"key,value,expires_at\na,1,{time}")).ExpiresAt);

    private static void AssertBadLine(byte[] bytes, string? encoding = null) => Assert.Contains(
        "bytes that are not valid", Assert.Single(Inputs.Read(new MemoryStream(bytes), null, encoding)).Problem);

    private static void AssertUndecodable(byte[] bytes) => Assert.StartsWith(
        "The input is not valid ",
        Assert.Throws<InvalidDataException>(() => Inputs.Read(new MemoryStream(bytes)).Show()).Message);
}
