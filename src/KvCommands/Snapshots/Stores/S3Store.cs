using System.Security.Cryptography;
using Amazon.S3;
using Amazon.S3.Model;

namespace KvCommands.Snapshots.Stores;

/// <summary>Snapshots in S3. It uses only put, get, list and delete, which every compatible store has.</summary>
internal sealed class S3Store(S3Address address, S3Connection connection) : ISnapshotStore
{
    /// <summary>Far beyond any part, yet the sum over a snapshot's files cannot overflow.</summary>
    private const long MaxSize = 1L << 43;

    /// <summary>The folder and the name of the trial file. They are fixed, so at most one is ever left.</summary>
    private const string Trial = "access-check";

    public string Name { get; } = $"{S3Address.Scheme}{address.Bucket}/{address.Root}".TrimEnd('/');

    public bool MayApplyLate => true;

    public string PathOf(string id, string file) => $"{Name}/{id}/{file}";

    public IReadOnlyList<string> Folders() =>
        [.. Pages(address.Root).SelectMany(page => page.CommonPrefixes ?? []).Select(LastName).Distinct()];

    /// <remarks>An object without a time counts as new, so that it is not pruned.</remarks>
    public IReadOnlyList<StoredFile> Files(string id) =>
    [
        .. from page in Pages(KeyOf(id, ""))
           from file in page.S3Objects ?? []
           select new StoredFile(
               LastName(file.Key),
               Math.Clamp(file.Size ?? 0, 0, MaxSize),
               file.LastModified?.ToUniversalTime() ?? DateTimeOffset.MaxValue),
    ];

    public FileContent? Read(string id, string file, long limit) =>
        connection.Call($"read {PathOf(id, file)}", async call =>
        {
            try
            {
                using var answer = await call.Client.GetObjectAsync(address.Bucket, KeyOf(id, file), call.Cancellation);
                return answer.ContentLength > limit
                    ? new FileContent(answer.ContentLength, [])
                    : await DownloadAsync(answer, limit, call);
            }
            catch (AmazonS3Exception e) when (e.ErrorCode == "NoSuchKey")
            {
                return null;
            }
        });

    public void Write(string id, string file, ArraySegment<byte> content) =>
        connection.Call($"write {PathOf(id, file)}", call => call.Client.PutObjectAsync(
            new()
            {
                BucketName = address.Bucket,
                Key = KeyOf(id, file),
                InputStream = new MemoryStream(content.Array!, content.Offset, content.Count, writable: false),
                // A bucket with Object Lock takes no upload without a checksum, and every store knows this one.
                MD5Digest = Convert.ToBase64String(MD5.HashData(content)),
                // Not every compatible store decodes it.
                UseChunkEncoding = false,
                StreamTransferProgress = (_, _) => call.Progressed(),
            },
            call.Cancellation));

    /// <remarks>It names no version: versions are the user's protection against a wrong deletion.</remarks>
    public Removal Delete(string id, string file) => connection.Call($"delete {PathOf(id, file)}", async call =>
    {
        try
        {
            var answer = await call.Client.DeleteObjectAsync(address.Bucket, KeyOf(id, file), call.Cancellation);
            return bool.TryParse(answer.DeleteMarker, out var isMarker) && isMarker ? Removal.Hidden : Removal.Deleted;
        }
        catch (AmazonS3Exception e) when (e.ErrorCode == "NoSuchKey")
        {
            // Unlike Amazon's, some stores say so, as when a deletion is repeated.
            return Removal.Deleted;
        }
    });

    public void RequireAccess()
    {
        try
        {
            // A store that refuses to delete the file may also refuse to replace it.
            if (Files(Trial).Count == 0)
                Write(Trial, Trial, new byte[1]);
            // Another follower may have deleted it already, so only a failure counts.
            Read(Trial, Trial, limit: 1);
        }
        catch (StoreFailure e) when (e.Trouble == StoreTrouble.Denial)
        {
            throw new CredentialsRefused(e);
        }
        catch (StoreFailure e) when (e.Trouble == StoreTrouble.Full)
        {
            // The caller may be about to make room.
            return;
        }
        catch (StoreFailure e) when (e.InnerException is AmazonS3Exception { ErrorCode: "InvalidObjectState" })
        {
            // A lifecycle rule has archived the file of an earlier trial, which says nothing about new files.
        }

        RemoveTrial();
    }

    public void Dispose() => connection.Dispose();

    private static string LastName(string? key) => (key ?? "").TrimEnd('/').Split('/')[^1];

    /// <summary>Behind a proxy, an answer may not state its length.</summary>
    private static async Task<FileContent> DownloadAsync(GetObjectResponse answer, long limit, S3Call call)
    {
        var content = new MemoryStream((int)Math.Max(answer.ContentLength, 0));
        var block = new byte[1 << 16];
        while (await answer.ResponseStream.ReadAsync(block, call.Cancellation) is var count and > 0)
        {
            if (content.Length + count > limit)
                return new(content.Length + count, []);
            content.Write(block, 0, count);
            call.Progressed();
        }

        return new(content.Length, content.Length == content.Capacity ? content.GetBuffer() : content.ToArray());
    }

    private void RemoveTrial()
    {
        try
        {
            Delete(Trial, Trial);
        }
        catch (StoreFailure e) when (e.Trouble != StoreTrouble.Outage)
        {
            // Only pruning needs the permission to delete, and it reports the lack itself.
        }
    }

    private string KeyOf(string id, string file) => $"{address.Root}{id}/{file}";

    private IEnumerable<ListObjectsV2Response> Pages(string prefix)
    {
        var request = new ListObjectsV2Request { BucketName = address.Bucket, Prefix = prefix, Delimiter = "/" };
        var tokens = new HashSet<string>(StringComparer.Ordinal);
        while (true)
        {
            var page = connection.Call(
                $"list {Name}", call => call.Client.ListObjectsV2Async(request, call.Cancellation));
            yield return page;
            if (page.IsTruncated != true)
                yield break;
            if (page.NextContinuationToken is not { Length: > 0 } next || !tokens.Add(next))
                throw new IOException($"Cannot list all of {Name}: the store does not support ListObjectsV2's paging.");
            request.ContinuationToken = next;
        }
    }
}
