namespace KvPlatform.Tests;

public sealed class DevicePathTests
{
    [Theory]
    [InlineData("/dev/fd/3", true)]
    [InlineData("/dev/shm/export.jsonl", false)]
    public void A_descriptor_is_known_by_its_folder(string path, bool isDescriptor) =>
        Assert.Equal(isDescriptor, DevicePath.IsDescriptor(path));

    [Theory]
    [InlineData(@"\\.\NUL", true)]
    [InlineData(@"\\.\PIPE\export", true)]
    [InlineData(@"\\.\C:\export.jsonl", false)]
    [InlineData(@"\\.\C:", false)]
    [InlineData(@"\\server\pipe\export.jsonl", false)]
    [InlineData(@"C:\export.jsonl", false)]
    public void A_device_of_Windows_is_known_by_its_prefix(string path, bool isDevice) =>
        Assert.Equal(isDevice, DevicePath.IsOfWindows(path));
}
