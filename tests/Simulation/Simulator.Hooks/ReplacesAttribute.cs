namespace Simulator.Hooks;

/// <summary>
/// The methods of a class stand in for members of a type: those of the same name and parameters, the object first where
/// there is one. <c>New</c> stands for a constructor. The weaver reads this.
/// </summary>
/// <param name="typeName">Its full name, as in metadata.</param>
[AttributeUsage(AttributeTargets.Class)]
public sealed class ReplacesAttribute(string typeName) : Attribute
{
    public string TypeName => typeName;
}
