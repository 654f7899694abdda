namespace KvTesting.Needs;

/// <summary>The operating systems that the tests run on.</summary>
[Flags]
public enum Systems
{
    Linux = 1,
    MacOS = 2,
    Windows = 4,
    Unix = Linux | MacOS,
}
