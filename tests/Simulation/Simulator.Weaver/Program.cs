using Simulator.Weaver;

// Simulator.Weaver <Simulator.Hooks.dll> <folder for the results> <assembly>...
// Writes each assembly anew so that time, chance and waiting go through the hooks; see tests/Simulation/README.md.
var (hooksPath, output, inputs) = (args[0], args[1], args[2..]);
using var hooks = HookTable.Read(hooksPath);
var weaver = new AssemblyWeaver(hooks);
foreach (var input in inputs)
    weaver.Weave(input, Path.Combine(output, Path.GetFileName(input)));
string[] faults = [.. weaver.Faults, .. weaver.Exemptions.Unused()];
foreach (var fault in faults)
    Console.Error.WriteLine($"Simulator.Weaver : error SIM001: {fault}");
return faults.Length == 0 ? 0 : 1;
