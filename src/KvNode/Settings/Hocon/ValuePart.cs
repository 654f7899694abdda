namespace KvNode.Settings.Hocon;

/// <summary>One of the parts that are side by side in a value.</summary>
internal closed record ValuePart;

internal sealed record TextPart(string Text) : ValuePart;

/// <summary>Unquoted whitespace, which counts only between texts.</summary>
internal sealed record BlankPart(string Text) : ValuePart;

/// <param name="Name">As it was written; also the name of an environment variable.</param>
internal sealed record ReferencePart(string Name, IReadOnlyList<string> Path, bool IsOptional, int Start) : ValuePart;

internal sealed record ListPart(IReadOnlyList<IReadOnlyList<ValuePart>> Elements) : ValuePart;

/// <param name="Fields">Their paths are relative to the object.</param>
internal sealed record ObjectPart(IReadOnlyList<Field> Fields) : ValuePart;
