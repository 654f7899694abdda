using KvSimulation.Commands;
using Simulator;

HostProcess.Prepare();
return CommandLine.Create(args).Parse(args).Invoke();
