using KvMutants.Commands;

return await CommandLine.Create().Parse(args).InvokeAsync();
