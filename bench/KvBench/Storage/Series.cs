namespace KvBench.Storage;

/// <summary>One ring's windows of one load. It adds them up, since a median would hide the rare compactions.</summary>
internal sealed class Series
{
    private readonly List<Window> _windows = [];

    public double RequestsPerSecond => Requests / _windows.Sum(window => window.Seconds);

    /// <summary>The processor time of all nodes for a request.</summary>
    public double Microseconds => _windows.Sum(window => window.Processor.TotalMicroseconds) / Requests;

    public long Errors => _windows.Sum(window => window.Load.StatusErrors + window.Load.SocketErrors);

    /// <summary>The load with the median speed.</summary>
    public LoadResult Median =>
        _windows.Select(window => window.Load).OrderBy(load => load.RequestsPerSecond).ElementAt(_windows.Count / 2);

    private long Requests => _windows.Sum(window => window.Load.Requests);

    public void Add(Window window) => _windows.Add(window);
}
