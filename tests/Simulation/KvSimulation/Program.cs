using KvSimulation.Commands;

HostProcess.Prepare();
return CommandLine.Create(args).Parse(args).Invoke();
