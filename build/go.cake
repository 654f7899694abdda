// Makes the archive of the module in clients/go. A module is its source, so this needs no Go.

void PackGo(string version, string folder)
{
    EnsureDirectoryExists(folder);
    DeleteFiles($"{folder}/akka-kv-go-*.tar.gz");
    var name = $"akka-kv-go-{version}";
    var archive = $"{folder}/{name}.tar.gz";
    WriteTar(archive, EntriesOf("clients/go", name).Where(file => IsForUsers(file.Name[(name.Length + 1)..])));
    Console.WriteLine($"The module for Go is {archive}.");

    static bool IsForUsers(string file) => file is "go.mod" or "README.md"
        || (file.EndsWith(".go") && !file.EndsWith("_test.go") && !file.StartsWith("bench/"));
}
